// English texts stand in the code, and are the keys of the Chinese ones: the type checker finds one that is missing.

import { signal } from "@preact/signals";
import { preference } from "../stored";
import type * as Chinese from "./zh";
import type { laterTexts } from "./zhLater";

export type Text = keyof typeof Chinese.texts | keyof typeof laterTexts;

type Texts = Partial<Record<Text, string>>;

/** The Chinese texts that come with the pages that are loaded on demand. */
export const moreChinese: Texts = {};

export const language = preference("language", ["en", "zh"], navigator.language.startsWith("zh") ? "zh" : "en");

const chinese = signal<typeof Chinese | undefined>(undefined);
const translations = () => (language.value === "zh" ? chinese.value : undefined);

/** Follows the chosen language from now on. Resolves when its texts are there, or cannot be had. */
export function loadLanguage(): Promise<void> {
  return new Promise((resolve) => {
    language.subscribe((chosen) => {
      document.documentElement.lang = chosen === "zh" ? "zh-Hans" : "en";
      const loaded = chosen === "zh" ? import("./zh").then((module) => void (chinese.value = module)) : Promise.resolve();
      loaded.then(resolve, () => resolve());
    });
  });
}

const grouped = new Intl.NumberFormat("en");

export const count = (n: number) => grouped.format(n);

/** Translates a text, and fills in its {names}. Of "one|many" the value `n` chooses. */
export function t(text: Text, values: Record<string, string | number> = {}): string {
  const texts: Texts | undefined = translations()?.texts;
  const [one = "", many = one] = ((texts && (texts[text] ?? moreChinese[text])) ?? text).split("|");
  return (values.n === 1 ? one : many).replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name] ?? "";
    return typeof value === "number" ? count(value) : value;
  });
}

/** Translates a word of the API: a state, a reason, a kind. One of a later version is shown as it is. */
export function word(name: string): string {
  const words: Record<string, string> = translations()?.words ?? {};
  return Object.hasOwn(words, name) ? (words[name] ?? name) : name.replaceAll("_", " ");
}
