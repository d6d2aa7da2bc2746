export type Cell = string | number | boolean | null | undefined;

/** A field in quotes where RFC 4180 wants them. One that a spreadsheet would take for a formula gets an apostrophe in front. */
function fieldOf(value: Cell): string {
  const text = typeof value === "string" && /^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(value) ? `'${value}` : String(value ?? "");
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Begins with a byte order mark: without one, Excel does not read UTF-8. */
export function csvOf(rows: Cell[][]): string {
  return `\uFEFF${rows.map((row) => `${row.map(fieldOf).join()}\r\n`).join("")}`;
}
