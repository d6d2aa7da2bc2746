// Completion and descriptions for job files. The server knows the language; this module only displays its responses.

import { acceptCompletion, autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { EditorState, type Extension } from "@codemirror/state";
import { activateHover, closeHoverTooltips, EditorView, hoverTooltip, keymap, type Tooltip } from "@codemirror/view";
import { send } from "../../api/client";
import type { Assistance, WordHelp } from "../../api/schema";
import { t } from "../../i18n/i18n";

/** A text with more characters cannot fit in the body of a request. */
const maxLength = 1 << 20;

/** The text that opens the list while typing: a word, the quote that begins a string, or an interpolation. */
const trigger = /(\p{L}[\p{L}\d_.-]*|[\s[(,=]"|\$\{)$/u;
const wordCharacters = /^[\p{L}\d_.-]*$/u;

/** Resolves to undefined for JSON, and if the request fails. The editor works without help, so that is not reported. */
async function ask({ doc }: EditorState, cursor: number, describe: boolean): Promise<Assistance | undefined> {
  if (doc.length > maxLength) return undefined;
  const text = doc.toString();
  if (/^\s*[{[]/.test(text)) return undefined;
  const body = { before: text.slice(0, cursor), after: text.slice(cursor), describe };
  return send<Assistance>("POST", "/v1/assist", body).catch(() => undefined);
}

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function description({ path, summary, facts, example }: WordHelp): HTMLElement {
  const rows = facts.flatMap(({ name, value }) => [element("dt", name), element("dd", value)]);
  const box = element("div", element("code", path), element("p", summary), element("dl", ...rows));
  if (example) box.append(element("pre", example));
  return Object.assign(box, { className: "cm-help", lang: "en" });
}

/** CodeMirror discards the result if the cursor has moved, and asks again if further typing fails `validFor`. */
async function complete({ state, pos, explicit }: CompletionContext): Promise<CompletionResult | null> {
  if (!explicit && !trigger.test(state.sliceDoc(Math.max(0, pos - 100), pos))) return null;
  const { prefix = "", completions, truncated } = (await ask(state, pos, false)) ?? {};
  if (!completions) return null;
  const section = truncated ? t("Not all choices are shown. Type more to see others.") : undefined;
  return {
    from: pos - prefix.length,
    options: completions.map(({ label, insert, help }) => ({
      label,
      apply: insert,
      info: help && (() => description(help)),
      section,
    })),
    validFor: (word) => !truncated && word.startsWith(prefix) && wordCharacters.test(word),
  };
}

/** CodeMirror discards the result if the editor has changed in the meantime. */
async function describe({ state }: EditorView, pos: number): Promise<Tooltip | null> {
  const { prefix = "", suffix = "", help } = (await ask(state, pos, true)) ?? {};
  if (!help) return null;
  const create = () => ({ dom: Object.assign(description(help), { role: "status" }) });
  return { pos: pos - prefix.length, end: pos + suffix.length, create };
}

const hover = hoverTooltip(describe, { hideOnChange: true });

const hoverKeys = keymap.of([
  {
    key: "F1",
    run(view) {
      activateHover(view, view.state.selection.main.head, 1, { tooltip: hover });
      return true;
    },
  },
  {
    key: "Escape",
    run(view) {
      view.dispatch({ effects: closeHoverTooltips });
      return false;
    },
  },
]);

const theme = EditorView.theme({
  ".cm-tooltip.cm-tooltip-autocomplete > ul": {
    fontFamily: "var(--mono)",
    maxHeight: "16em",
    maxWidth: "min(478px, 90vw)",
    "& > li": { padding: "3px 8px" },
    "& > li[aria-selected]": { background: "var(--accent)", color: "var(--on-accent)" },
    "& > completion-section": { padding: "3px 8px", border: "none", opacity: 1, color: "var(--muted)", font: "12px var(--sans)" },
  },
  ".cm-tooltip.cm-completionInfo": { padding: 0 },
  ".cm-help": {
    padding: "8px 10px",
    overflowWrap: "anywhere",
    "& code, & pre": { fontFamily: "var(--mono)" },
    "& code": { fontWeight: 600 },
    "& p, & dl, & pre": { margin: "6px 0 0" },
    "& dl": { display: "grid", gridTemplateColumns: "max-content 1fr", columnGap: "12px" },
    "& dt": { color: "var(--muted)" },
    "& dd": { margin: 0 },
    "& pre": { padding: "4px 6px", background: "var(--raised)", whiteSpace: "pre-wrap" },
  },
});

/** Describes the word under the pointer, or at the cursor on F1. An editable text also gets completion. */
export function assist(editable: boolean): Extension {
  const completion = [
    // No choice is selected at first, so Enter and Tab keep their meaning until the user selects one.
    autocompletion({ override: [complete], selectOnOpen: false, interactionDelay: 0, icons: false }),
    keymap.of([{ key: "Tab", run: acceptCompletion }]),
    EditorState.phrases.of({ Completions: t("Completions") }),
  ];
  return [theme, hover, hoverKeys, editable ? completion : []];
}
