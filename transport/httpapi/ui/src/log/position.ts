// Positions in a log: rows that stay in place, and lines that a search or a link has chosen.

import type { LogLine } from "../api/schema";
import { longestPiece, type Row } from "./buffer";

export type LinePosition = Pick<LogLine, "stream" | "offset" | "time">;

/** A position as the value of `line` in the address. */
export const positionText = ({ stream, offset, time }: LinePosition) => `${stream},${offset},${time ?? ""}`;

export function parsePosition(text: string): LinePosition | undefined {
  const [, stream, offset, time = ""] = /^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(text) ?? [];
  if (!stream) return undefined;
  return { stream: stream as LogLine["stream"], offset: Number(offset), time: Date.parse(time) ? time : null };
}

export const isSameLine = (a: Row, b?: Row) => a.stream === b?.stream && a.offset === b.offset;

/** The index of the row that now shows the beginning of a row, which may have been wrapped at another width; or -1. */
export const indexOfRow = (rows: Row[], wanted: Row) =>
  rows.findLastIndex((row) => isSameLine(row, wanted) && row.piece === wanted.piece && (row.start ?? 0) <= (wanted.start ?? 0));

/**
 * The index of the row for a position, or -1. The position of a match in a very long line is within that line, shortly
 * before the match. Among the rows from there on, the first that contains `text` is preferred.
 */
export function indexOfPosition(rows: Row[], { stream, offset }: LinePosition, text = ""): number {
  const last = rows.findLastIndex((row) => row.stream === stream && row.offset <= offset);
  const line = rows[last];
  if (!line) return -1;
  const piece = Math.min(Math.floor((offset - line.offset) / longestPiece), line.piece);
  const first = rows.findIndex((row) => isSameLine(row, line) && row.piece === piece);
  const match = rows.slice(first, last + 1).findIndex((row) => row.text.toLowerCase().includes(text.toLowerCase()));
  return first + Math.max(match, 0);
}
