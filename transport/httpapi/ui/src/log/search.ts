import { request } from "../api/client";
import type { LogLine, LogLines } from "../api/schema";
import { logAddress, type AttemptRef } from "./reader";

/** The search ends when it has found this many lines. */
export const maxMatches = 500;

/** Returns a regular expression that matches exactly this text, both in the browser and in the API. */
export const quoted = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

export interface Matches {
  lines: LogLine[];
  /** More lines may match. */
  limited: boolean;
}

/** Finds the lines of an attempt's whole output that contain a text, in any case. The node that has the output searches it. */
export async function search(attempt: AttemptRef, text: string, signal: AbortSignal): Promise<Matches> {
  const lines: LogLine[] = [];
  const offsets: Record<string, number> = {};
  const ends: Record<string, number> = {};
  for (let more = true; more;) {
    const response = await request(logAddress(attempt, { grep: quoted(text), ignore_case: "true", ...offsets }), { signal });
    const part = (await response.json()) as LogLines;
    lines.push(...part.lines);
    if (lines.length > maxMatches) return { lines: lines.slice(0, maxMatches), limited: true };
    more = false;
    for (const { stream, next, size } of part.streams.filter(({ stream }) => stream !== "both")) {
      offsets[`${stream}_offset`] = next;
      more ||= next < Math.min((ends[stream] ??= size), size);
    }
  }
  return { lines, limited: false };
}

/** Returns the parts of a line before, at and after the first match. It omits colors, and most of a long beginning. */
export function around(line: string, text: string): [string, string, string] {
  // eslint-disable-next-line no-control-regex -- it matches the escape sequences of colors
  const plain = line.replace(/\x1b\[[0-9;]*m/g, "").replace(/\r?\n$/, "");
  const match = new RegExp(quoted(text), "iu").exec(plain);
  if (!match) return [plain.slice(0, 1000), "", ""];
  const end = match.index + match[0].length;
  const before = match.index > 60 ? `…${plain.slice(match.index - 40, match.index)}` : plain.slice(0, match.index);
  return [before, match[0], plain.slice(end, end + 1000)];
}
