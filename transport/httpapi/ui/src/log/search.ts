import { request } from "../api/client";
import type { LogLine, LogLines, LogRange } from "../api/schema";
import { t } from "../i18n/i18n";
import type { Params } from "../urls";
import { logAddress, type AttemptRef } from "./reader";

/** Returns a regular expression that matches exactly this text, both in the browser and in the API. */
const quoted = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** What a person has typed into a search field. It is plain text, unless `regexp` is set. */
export interface Wanted {
  text: string;
  regexp: boolean;
}

/** The value of the API's parameter `grep`. */
export const patternOf = ({ text, regexp }: Wanted) => (regexp ? text : quoted(text));

/** The pattern for marking matches. There is none if it repeats anything, because a browser can take exponential time for that. */
export function markingPattern({ grep, ignore_case: ignoreCase }: LineQuery): RegExp | undefined {
  if (/[*+?{(]/.test(grep.replace(/\\./g, ""))) return undefined;
  try {
    return new RegExp(grep, ignoreCase ? "iu" : "u");
  } catch {
    return undefined; // only the server knows this syntax
  }
}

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

/** The result of one request of a search. */
type Part = LogLines & { missing?: string };

/**
 * Finds up to `limit` lines in an attempt's output, as Client.SearchLogs does. The node that has the output searches it.
 * `begun` is the first part, if the search of the whole run has returned it.
 */
export async function search(
  attempt: AttemptRef,
  query: LineQuery,
  limit: number,
  signal: AbortSignal,
  begun?: Part,
): Promise<Matches> {
  const read = async (offsets: Params = {}): Promise<Part> => {
    const response = await request(logAddress(attempt, { ...query, ...offsets }), { signal });
    return { ...((await response.json()) as LogLines), missing: response.headers.get("X-Rota-Log-Missing") ?? "" };
  };
  let part = begun ?? (await read());
  const lines = [...part.lines];
  /** The sizes at the start, so that the search of a running attempt ends. */
  const ends = new Map(part.streams.map(({ stream, size }) => [stream, size]));
  const hasMore = ({ stream, next, size }: LogRange) => stream !== "both" && next < Math.min(ends.get(stream) ?? 0, size);
  while (lines.length <= limit && part.streams.some(hasMore)) {
    part = await read(Object.fromEntries(part.streams.map(({ stream, next }) => [`${stream}_offset`, next])));
    // The offsets of the replicated tail are not those of the streams.
    if (part.streams[0]?.stream === "both") {
      return { lines, limited: false, missing: t("The node became unreachable during the search.") };
    }
    lines.push(...part.lines);
  }
  return { lines: lines.slice(0, limit), limited: lines.length > limit, missing: part.missing ?? "" };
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
