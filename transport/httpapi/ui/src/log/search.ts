import { request } from "../api/client";
import type { LogLine, LogLines } from "../api/schema";
import { t } from "../i18n/i18n";
import { logAddress, type AttemptRef } from "./reader";

/** Returns a regular expression that matches exactly this text, both in the browser and in the API. */
export const quoted = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** The parameters of the API that select lines. `grep` is a regular expression. */
export interface LineQuery {
  grep: string;
  ignore_case?: boolean;
  stream?: string;
  since?: string;
}

export interface Matches {
  lines: LogLine[];
  /** More lines match than were asked for. */
  limited: boolean;
  /** Why only a part of the output could be searched, or "". */
  missing: string;
}

/** Finds up to `limit` lines in an attempt's output, as Client.SearchLogs does. The node that has the output searches it. */
export async function search(attempt: AttemptRef, query: LineQuery, limit: number, signal: AbortSignal): Promise<Matches> {
  const lines: LogLine[] = [];
  const offsets: Record<string, number> = {};
  /** The sizes at the start, so that the search of a running attempt ends. */
  const ends: Record<string, number> = {};
  for (let isFirst = true; ; isFirst = false) {
    const response = await request(logAddress(attempt, { ...query, ...offsets }), { signal });
    const { headers } = response;
    // The offsets of the replicated tail are not those of the streams.
    if (!isFirst && headers.get("X-Rota-Log-Source") === "tail") {
      return { lines, limited: false, missing: t("The node became unreachable during the search.") };
    }
    const part = (await response.json()) as LogLines;
    lines.push(...part.lines);
    let more = false;
    for (const { stream, next, size } of part.streams.filter(({ stream }) => stream !== "both")) {
      offsets[`${stream}_offset`] = next;
      ends[stream] ??= size;
      more ||= next < Math.min(ends[stream], size);
    }
    const limited = lines.length > limit;
    if (limited || !more) return { lines: lines.slice(0, limit), limited, missing: headers.get("X-Rota-Log-Missing") ?? "" };
  }
}

/** Returns the parts of a line before, at and after the first match. It omits colors, and most of a long beginning. */
export function around(line: string, pattern?: RegExp): [string, string, string] {
  // eslint-disable-next-line no-control-regex -- it matches the escape sequences of colors
  const plain = line.replace(/\x1b\[[0-9;]*m/g, "").replace(/\r?\n$/, "");
  const match = pattern?.exec(plain);
  if (!match) return [plain.slice(0, 1000), "", ""];
  const end = match.index + match[0].length;
  const before = match.index > 60 ? `…${plain.slice(match.index - 40, match.index)}` : plain.slice(0, match.index);
  return [before, match[0], plain.slice(end, end + 1000)];
}
