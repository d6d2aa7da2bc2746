// The part of an attempt's output that is in memory: of each stream some adjoining chunks, as the API gave them.

import type { LogLine, LogLines, LogRange } from "../api/schema";

/** A row on the screen: a line, or a piece of one that is very long or was overwritten by a carriage return. */
export interface Row {
  stream: string;
  /** Where its line begins in the stream, and which piece of that it is. */
  offset: number;
  piece: number;
  /** Where the row begins in its piece, if that is wrapped. */
  start?: number;
  time: number;
  text: string;
}

interface Chunk extends LogRange {
  lines: LogLine[];
}

/** Of each stream. Beyond them chunks are dropped at the other end. */
const maxBytes = 1 << 20;
const maxLines = 20_000;
/** In characters, as in the pattern. */
export const longestPiece = 1000;
const pieces = /[^\r]{1,1000}/gu;

function chunksOf(answer: LogLines): Chunk[] {
  return answer.streams.map((range) => ({ ...range, lines: answer.lines.filter(({ stream }) => stream === range.stream) }));
}

function rowsOf(chunks: Chunk[]): Row[] {
  const rows: Row[] = [];
  let open: LogLine | undefined;
  const add = ({ stream, offset, time: at, text }: LogLine) => {
    const time = Math.max(Date.parse(at ?? "") || 0, rows.at(-1)?.time ?? 0);
    const line = text.replace(/\r?\n$/, "");
    const parts = line.length <= longestPiece && !line.includes("\r") ? [line] : (line.match(pieces) ?? [""]);
    parts.forEach((text, piece) => rows.push({ stream, offset, piece, time, text }));
  };
  for (const line of chunks.flatMap((chunk) => chunk.lines)) {
    open = open ? { ...open, text: open.text + line.text } : line;
    if (!line.text.endsWith("\n")) continue;
    add(open);
    open = undefined;
  }
  if (open) add(open);
  return rows;
}

/**
 * Leaves out the row at an edge beyond which there is more to read, since it may be a cut line: "49" of "10049". It shows
 * once the next part is there. A line of several rows stays, for it may have no end within reach.
 */
function withoutCutLines(rows: Row[], { offset, first, next, size }: LogRange, chunks: Chunk[]): Row[] {
  const endsInLine = !chunks.at(-1)?.lines.at(-1)?.text.endsWith("\n");
  const from = offset > first && rows[1]?.piece === 0 ? 1 : 0;
  const to = next < size && endsInLine && rows.at(-1)?.piece === 0 ? rows.length - 1 : rows.length;
  return from < to ? rows.slice(from, to) : rows;
}

export class LogBuffer {
  private readonly streams = new Map<LogRange["stream"], Chunk[]>();
  /** The end of each stream, as last heard. */
  private readonly sizes = new Map<string, number>();
  /** Both streams, in the order of their times. */
  rows: Row[] = [];
  /** The stream of which more has to be read for the rows to reach further up, and down. */
  endsFirst: { above?: string; below?: string } = {};

  /** Replaces all that is held. */
  reset(answer: LogLines): void {
    this.streams.clear();
    this.sizes.clear();
    this.append(answer);
  }

  /** Adds what follows. Where that does not adjoin, because the node has dropped it, the stream begins anew. */
  append(answer: LogLines): void {
    let changed = this.streams.size === 0;
    for (const chunk of chunksOf(answer)) {
      const held = this.streams.get(chunk.stream) ?? [];
      const adjoins = held.at(-1)?.next === chunk.offset;
      this.sizes.set(chunk.stream, chunk.size);
      if (adjoins && chunk.lines.length === 0) continue;
      this.streams.set(chunk.stream, bounded(adjoins ? [...held, chunk] : [chunk], "oldest"));
      changed = true;
    }
    if (changed) this.merge();
  }

  /** Adds the answers, each of one stream, that together lead up to what is held. */
  prepend(stream: LogRange["stream"], answers: LogLines[]): void {
    const held = this.streams.get(stream) ?? [];
    const chunks = answers.flatMap(chunksOf);
    const [first] = held;
    if (first && chunks.at(-1)?.next === first.offset) this.streams.set(stream, bounded([...chunks, ...held], "newest"));
    else if (first) first.first = first.offset; // the node no longer has it
    this.merge();
  }

  /** Shows only the time for which all streams are held: beyond it, lines would stand together that have others between them. */
  private merge(): void {
    const all = this.ranges.map((range) => {
      const chunks = this.streams.get(range.stream) ?? [];
      return { ...range, rows: withoutCutLines(rowsOf(chunks), range, chunks) };
    });
    const cutAbove = all
      .filter(({ offset, first }) => offset > first)
      .map(({ stream, rows }) => ({ stream, time: rows[0]?.time ?? 0 }));
    const cutBelow = all
      .filter(({ next, size }) => next < size)
      .map(({ stream, rows }) => ({ stream, time: rows.at(-1)?.time ?? Infinity }));
    const [top] = cutAbove.sort((a, b) => b.time - a.time);
    const [bottom] = cutBelow.sort((a, b) => a.time - b.time);
    this.endsFirst = { above: top?.stream, below: bottom?.stream };
    const [from, to] = [top?.time ?? 0, bottom?.time ?? Infinity];
    const shown = ({ time }: Row) => from > to || (time >= from && time <= to);
    this.rows = all.flatMap(({ rows }) => rows.filter(shown)).sort((a, b) => a.time - b.time);
  }

  /** The bytes of each stream that are held, the first that the node has, and the end so far. */
  get ranges(): LogRange[] {
    return [...this.streams].map(([stream, chunks]) => ({
      stream,
      offset: chunks[0]?.offset ?? 0,
      next: chunks.at(-1)?.next ?? 0,
      first: chunks.reduce((most, chunk) => Math.max(most, chunk.first), 0),
      size: this.sizes.get(stream) ?? 0,
    }));
  }

  /** How many bytes there are before what is held, behind it, and in all. */
  get extent(): { before: number; behind: number; size: number } {
    const sum = (of: (range: LogRange) => number) => this.ranges.reduce((all, range) => all + Math.max(of(range), 0), 0);
    return { before: sum((r) => r.offset - r.first), behind: sum((r) => r.size - r.next), size: sum((r) => r.size) };
  }
}

function bounded(chunks: Chunk[], drop: "oldest" | "newest"): Chunk[] {
  const bytes = () => (chunks.at(-1)?.next ?? 0) - (chunks[0]?.offset ?? 0);
  const lines = () => chunks.reduce((all, chunk) => all + chunk.lines.length, 0);
  while (chunks.length > 1 && (bytes() > maxBytes || lines() > maxLines)) chunks.splice(drop === "oldest" ? 0 : -1, 1);
  return chunks;
}
