// Reads what people give the editor.

/** What the API takes. */
export const maxFileBytes = 16 << 20;

/** The text of a file in UTF-8, or in UTF-16 with a byte order mark. Undefined if it is neither. */
export function decodeFile(bytes: Uint8Array): string | undefined {
  const [first, second] = bytes;
  const encoding = first === 0xff && second === 0xfe ? "utf-16le" : first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text.includes("\0") ? undefined : text.replace(/\r\n?/g, "\n");
  } catch {
    return undefined;
  }
}

/** Reads lines of NAME=VALUE, as --var has them. `bad` is the number of the first line that is none, or 0. */
export function parseVariables(text: string): { values: Record<string, string>; bad: number } {
  const values = new Map<string, string>();
  let bad = 0;
  text.split(/\r?\n/).forEach((line, i) => {
    const [, name, value = ""] = /^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(line) ?? [];
    if (name) values.set(name, value);
    else if (line.trim()) bad ||= i + 1;
  });
  return { values: Object.fromEntries(values), bad };
}
