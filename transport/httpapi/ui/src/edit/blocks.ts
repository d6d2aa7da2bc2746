/**
 * The part of the form that a line of the generated job file belongs to: "job", or a block such as "task 0". The node
 * indents the blocks of a job by two spaces, and their contents by more.
 */
export function blockAt(text: string, line: number): string {
  const counts = new Map<string, number>();
  let block = "job";
  for (const content of text.split("\n").slice(0, Math.max(0, line))) {
    const kind = /^ {2}(\w+) (".*" )?\{$/.exec(content)?.[1];
    if (!kind) continue;
    block = `${kind} ${counts.get(kind) ?? 0}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return block;
}
