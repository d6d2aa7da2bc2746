// Wraps rows at a width. Each part is a row of the usual height, so the log needs no measurements to scroll.

import type { Row } from "./buffer";

/** A color or another control sequence of a terminal, or else one character. */
// eslint-disable-next-line no-control-regex -- it matches escape sequences
const tokens = /\x1b\[[0-9;?]*[A-Za-z]|[^]/gu;
const printableAscii = /^[ -~]*$/;

/** Returns the width of a character, in the unit of the width to wrap at. Printable ASCII characters have the width 1. */
export type Ruler = (character: string) => number;

function wrapAscii(row: Row, columns: number, rows: Row[]): void {
  for (let start = 0; start < row.text.length; start += columns) {
    rows.push({ ...row, start, text: row.text.slice(start, start + columns) });
  }
}

/** Each part begins with the colors that were set before it. */
function wrapAny(row: Row, columns: number, widthOf: Ruler, rows: Row[]): void {
  let part = { start: 0, colors: "", width: 0 };
  let colors = "";
  const endAt = (end: number) => rows.push({ ...row, start: part.start, text: part.colors + row.text.slice(part.start, end) });
  for (const { 0: token, index } of row.text.matchAll(tokens)) {
    if (token.startsWith("\x1b[")) {
      if (token.endsWith("m")) colors = token === "\x1b[0m" ? "" : colors + token;
      continue;
    }
    const width = token >= " " && token <= "~" ? 1 : widthOf(token);
    if (part.width > 0 && part.width + width > columns) {
      endAt(index);
      part = { start: index, colors, width: 0 };
    }
    part.width += width;
  }
  endAt(row.text.length);
}

export function wrap(unwrapped: Row[], columns: number, widthOf: Ruler): Row[] {
  const rows: Row[] = [];
  for (const row of unwrapped) {
    if (!printableAscii.test(row.text)) wrapAny(row, columns, widthOf, rows);
    else if (row.text.length > columns) wrapAscii(row, columns, rows);
    else rows.push(row);
  }
  return rows;
}
