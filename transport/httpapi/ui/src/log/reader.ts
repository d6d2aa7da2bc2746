import { request } from "../api/client";
import type { LogLines } from "../api/schema";
import { runApi, type Params } from "../urls";
import { LogBuffer } from "./buffer";
import type { LinePosition } from "./position";

export interface AttemptRef {
  run: string;
  task: string;
  shard: number;
  attempt: number;
}

/** Bytes of each stream: of the first look, and of each further one. */
const firstPart = 32 << 10;
const part = 64 << 10;
/** Bytes before a chosen line that are read with it. */
const context = 8 << 10;
/** A reader that follows and is further behind leaps to the end. */
const maxBehind = 4 * part;

export const logAddress = ({ run, ...attempt }: AttemptRef, params: Params = {}) =>
  runApi(run, "/logs", { ...attempt, ...params });

/**
 * Reads parts of a log into a buffer, one call at a time. It polls: a stream for each log would use up the browser's
 * six connections.
 */
export class LogReader {
  readonly buffer = new LogBuffer();
  /** Why this is not all of the output, as the API says it. */
  missing = "";
  /** The node is gone, and only the replicated end of the output is left. Its offsets are not those of the streams. */
  private tailOnly = false;

  constructor(private readonly ref: AttemptRef) {}

  private async read(params: Params): Promise<LogLines> {
    const answer = await request(logAddress(this.ref, { format: "lines", limit: part, ...params }));
    this.missing = answer.headers.get("X-Rota-Log-Missing") ?? "";
    this.tailOnly = answer.headers.get("X-Rota-Log-Source") === "tail";
    return (await answer.json()) as LogLines;
  }

  async toEnd(): Promise<void> {
    this.buffer.reset(await this.read({ tail: firstPart }));
  }

  async toStart(): Promise<void> {
    this.buffer.reset(await this.read({ offset: 0 }));
  }

  /** Reads from shortly before a line on, and the other stream from the same time on. */
  async toLine({ stream, offset, time }: LinePosition): Promise<void> {
    const start =
      stream === "both" ? { offset: 0 } : { [`${stream}_offset`]: Math.max(offset - context, 0), since: time ?? undefined };
    this.buffer.reset(await this.read(start));
  }

  async newer(following: boolean): Promise<void> {
    if (this.tailOnly || (following && this.buffer.extent.behind > maxBehind)) return this.toEnd();
    const offsets = Object.fromEntries(this.buffer.ranges.map(({ stream, next }) => [`${stream}_offset`, next]));
    // A stream that was read to its end may have grown since. Only one that is known to have more can wait its turn.
    const bothHaveMore = this.buffer.ranges.every(({ next, size }) => next < size);
    const answer = await this.read({ ...offsets, stream: bothHaveMore && !following ? this.buffer.endsFirst.below : undefined });
    if (answer.streams[0]?.stream === "both") return this.toEnd();
    this.buffer.append(answer);
  }

  async older(): Promise<void> {
    const range = this.buffer.ranges.find(({ stream }) => stream === this.buffer.endsFirst.above);
    if (!range) return;
    const { stream, offset: end, first } = range;
    const answers: LogLines[] = [];
    // An answer has at most 10,000 lines, so a part of short ones takes several.
    for (let offset = Math.max(first, end - part); offset < end;) {
      const answer = await this.read({ stream, offset, limit: end - offset });
      if (this.tailOnly) return this.toEnd();
      answers.push(answer);
      offset = Math.max(answer.streams[0]?.next ?? end, offset + 1);
      if (answer.lines.length === 0) break;
    }
    this.buffer.prepend(stream, answers);
  }
}
