export interface Side {
  line: number;
  text: string;
}

/** A row of a diff with the old text on the left. One without sides stands between two hunks. */
export interface DiffRow {
  left?: Side;
  right?: Side;
  changed: boolean;
}

/** Puts the lines of a unified diff side by side: each removed line beside the added one that takes its place. */
export function sideBySide(unified: string): DiffRow[] {
  const rows: DiffRow[] = [];
  let [left, right] = [0, 0];
  /** The first row of removed lines that has no partner yet; -1 before the first hunk. */
  let unpaired = -1;
  for (const line of unified.split("\n")) {
    const hunk = /^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(line);
    const text = line.slice(1).replace(/\r$/, "");
    if (hunk) {
      if (unpaired >= 0) rows.push({ changed: false });
      [left, right, unpaired] = [Number(hunk[1]), Number(hunk[2]), rows.length];
    } else if (unpaired < 0) {
      continue;
    } else if (line.startsWith("-")) {
      rows.push({ left: { line: left++, text }, changed: true });
    } else if (line.startsWith("+")) {
      (rows[unpaired++] ??= { changed: true }).right = { line: right++, text };
    } else if (line.startsWith(" ")) {
      unpaired = rows.push({ left: { line: left++, text }, right: { line: right++, text }, changed: false });
    }
  }
  return rows;
}
