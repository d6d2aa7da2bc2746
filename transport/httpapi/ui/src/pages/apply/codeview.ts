// All of CodeMirror is behind this module, which is a bundle of its own.

import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { HighlightStyle, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { EditorState, Transaction, type Text } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import type { Diagnostic } from "../../api/schema";
import { assist } from "./assist";
import { hcl } from "./hcl";

const colours = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--magenta)", fontWeight: "600" },
  { tag: tags.propertyName, color: "var(--busy-text)" },
  { tag: tags.string, color: "var(--good-text)" },
  { tag: tags.number, color: "var(--warn-text)" },
  { tag: tags.comment, color: "var(--muted)" },
]);

const looks = EditorView.theme({
  "&": { height: "100%", fontSize: "13px" },
  "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "-2px" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.6" },
  ".cm-content": { caretColor: "var(--text)", padding: "8px 0" },
  ".cm-gutters": { background: "none", color: "var(--muted)", border: "none", padding: "0 8px" },
  ".cm-tooltip": { background: "var(--surface)", border: "1px solid var(--border)", maxWidth: "480px" },
  // Its own underline is a data: image, which the content security policy forbids.
  ".cm-lintRange-error": {
    backgroundImage: "none",
    backgroundColor: "var(--bad-soft)",
    textDecoration: "underline wavy var(--bad)",
    textUnderlineOffset: "3px",
  },
});

/** Types over a selection in place of the browser, which would keep its colour in a style attribute that the policy forbids. */
const replaceSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== "insertText" || data === null || view.state.readOnly || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});

const isTyped = (change: Transaction) => change.docChanged && !change.annotation(Transaction.remote);

/** The place of a line and a column, both from 1. HCL counts columns in graphemes. */
function positionOf(doc: Text, { line, column }: { line: number; column: number }): number {
  const { from, text } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  let left = column;
  for (const { index } of new Intl.Segmenter().segment(text)) if (--left <= 0) return from + index;
  return from + text.length;
}

export class CodeView {
  private readonly view: EditorView;

  /** It lives in a shadow root: there it adopts style sheets, where in a document it would write style elements. */
  constructor(host: HTMLElement, label: string, doc: string, onChange?: (text: string) => void) {
    const extensions = [
      [hcl, syntaxHighlighting(colours), looks, lineNumbers(), highlightSpecialChars(), EditorView.lineWrapping],
      assist(onChange !== undefined),
      [history(), indentOnInput(), keymap.of([...defaultKeymap, ...historyKeymap]), EditorState.readOnly.of(!onChange)],
      replaceSelection,
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.updateListener.of((update) => update.transactions.some(isTyped) && onChange?.(update.state.doc.toString())),
    ];
    const root = host.attachShadow({ mode: "open" });
    this.view = new EditorView({ doc, extensions, root, parent: root });
  }

  setText(text: string): void {
    const { doc } = this.view.state;
    if (text.replace(/\r\n?/g, "\n") !== doc.toString())
      this.view.dispatch({ changes: { from: 0, to: doc.length, insert: text }, annotations: Transaction.remote.of(true) });
  }

  /** Underlines the word or the string at which each diagnostic points. */
  mark(diagnostics: Diagnostic[]): void {
    const { state } = this.view;
    const marks = diagnostics
      .filter(({ line }) => line > 0)
      .map((diagnostic) => {
        const from = positionOf(state.doc, diagnostic);
        const length = /^("[^"]*"?|[\p{L}\d_.-]+|.)/u.exec(state.sliceDoc(from, state.doc.lineAt(from).to))?.[0].length ?? 0;
        const message = [diagnostic.summary, diagnostic.detail].filter(Boolean).join(": ");
        return { from, to: from + length, severity: diagnostic.warning ? ("warning" as const) : ("error" as const), message };
      });
    this.view.dispatch(setDiagnostics(state, marks));
  }

  reveal(place: { line: number; column: number }): void {
    this.view.dispatch({ selection: { anchor: positionOf(this.view.state.doc, place) }, scrollIntoView: true });
    this.view.focus();
  }

  destroy(): void {
    this.view.destroy();
  }
}
