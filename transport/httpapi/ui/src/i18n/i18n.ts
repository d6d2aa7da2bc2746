// English messages are written in the code, and are the keys of the Chinese messages in zh/*.json. The build
// (build/translate.go) copies each translation into the modules that use it, so it is loaded together with them.

import { signal } from "@preact/signals";
import { preference } from "../stored";
import type { Text } from "./messages";

export type { Text };

const chineseTexts = new Map<string, string>();

/** Registers translations, as pairs of English and Chinese. Only code that the build generates calls it. */
export function addChinese(...pairs: [string, string][]): void {
  for (const [english, chinese] of pairs) chineseTexts.set(english, chinese);
}

export const language = preference("language", ["en", "zh"], navigator.language.startsWith("zh") ? "zh" : "en");

const loadedChinese = signal<typeof import("./zh-words") | undefined>(undefined);

/** The Chinese words and sentences for the API's data, if Chinese is chosen and they have been loaded. */
export const chineseData = () => (language.value === "zh" ? loadedChinese.value : undefined);

/** Follows the chosen language from now on. Resolves when its words have been loaded, or have failed to load. */
export function loadLanguage(): Promise<void> {
  return new Promise((resolve) => {
    language.subscribe((chosen) => {
      document.documentElement.lang = chosen === "zh" ? "zh-Hans" : "en";
      const loaded =
        chosen === "zh" ? import("./zh-words").then((module) => void (loadedChinese.value = module)) : Promise.resolve();
      loaded.then(resolve, () => resolve());
    });
  });
}

const grouped = new Intl.NumberFormat("en");

export const count = (n: number) => grouped.format(n);

/** Translates a message and fills in its {names}. The value `n` chooses between the forms of "singular|plural". */
export function t(text: Text, values: Record<string, string | number> = {}): string {
  // In a direct call the build has appended the translation to the message, after a line break.
  const [english = "", chinese = chineseTexts.get(english) ?? english] = text.split("\n");
  const [one = "", many = one] = (language.value === "zh" ? chinese : english).split("|");
  return (values.n === 1 ? one : many).replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name] ?? "";
    return typeof value === "number" ? count(value) : value;
  });
}

/** Translates a word of the API: a state, a reason, a kind. An unknown word is shown in English. */
export function word(name: string): string {
  const words = chineseData()?.words ?? {};
  return Object.hasOwn(words, name) ? (words[name] ?? name) : name.replaceAll("_", " ");
}
