// Colours for HCL and JSON. What a file means is the server's to say.

import { StreamLanguage, type StringStream } from "@codemirror/language";

interface State {
  /** What ends the comment or the heredoc that a line begins in. */
  comment: boolean;
  heredoc: string;
  depth: number;
}

function token(stream: StringStream, state: State): string | null {
  if (state.heredoc) {
    if (stream.string.trim() === state.heredoc) state.heredoc = "";
    stream.skipToEnd();
    return "string";
  }
  if (state.comment || stream.match("/*")) {
    state.comment = !stream.match(/^.*?\*\//);
    if (state.comment) stream.skipToEnd();
    return "comment";
  }
  if (stream.eatSpace()) return null;
  if (stream.match(/^(#|\/\/).*/)) return "comment";
  if (stream.match(/^"(\\.|[^"\\])*"?/)) return "string";
  const heredoc = stream.match(/^<<-?([\w-]+)\s*$/);
  if (Array.isArray(heredoc)) {
    state.heredoc = heredoc[1] ?? "";
    return "string";
  }
  if (stream.match(/^(\d[\d.]*|(true|false|null)\b)/)) return "number";
  if (stream.match(/^[\p{L}_][\p{L}\d_-]*/u)) {
    if (stream.match(/^\s*=(?!=)/, false)) return "propertyName";
    return stream.match(/^\s*("[^"]*"\s*)*\{/, false) ? "keyword" : null;
  }
  const sign = stream.next() ?? "";
  state.depth = Math.max(0, state.depth + Number("{[(".includes(sign)) - Number("}])".includes(sign)));
  return null;
}

export const hcl = StreamLanguage.define<State>({
  startState: () => ({ comment: false, heredoc: "", depth: 0 }),
  token,
  indent: (state, after, context) =>
    state.heredoc ? null : Math.max(0, state.depth - Number(/^[}\])]/.test(after))) * context.unit,
  languageData: { commentTokens: { line: "#" }, indentOnInput: /^\s*[}\])]$/ },
});
