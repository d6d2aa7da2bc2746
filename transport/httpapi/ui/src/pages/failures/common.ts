/** The words that the error lines of a group share. Where they differ, in a time or an ID, it has an ellipsis. */
export function commonText(lines: string[]): string {
  const [first = [], ...others] = [...new Set(lines)].map((line) => line.split(/([\s"'=()[\]{}]+)/));
  return first.map((word, i) => (others.every((other) => other[i] === word) ? word : "…")).join("");
}
