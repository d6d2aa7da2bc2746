// Searches the output of a job's runs, with the rules and bounds of "rota logs JOB --grep". It begins with the newest run.

import { asApiError, get } from "../../api/client";
import type { Incomplete, LogLine, Run, RunRecordList } from "../../api/schema";
import { millis } from "../../components/Time";
import { search, type LineQuery } from "../../log/search";
import { runApi, splitJob, url, type JobId } from "../../urls";
import { hasLog, triesOf, type Try } from "../run/attempts";

/** How many runs are searched without a period, and at most. */
export const defaultRuns = 20;
export const maxRuns = 10_000;
/** The search ends when it has found this many lines. */
export const maxHits = 5000;
/** At most this many attempts that could not be searched completely are named. */
const maxGaps = 20;
const parallelSearches = 4;
const runsPerPage = 500;

export interface Request extends LineQuery {
  job: JobId;
  runs: number;
  task: string;
}

/** An attempt whose output is searched. */
export interface Source {
  run: Pick<Run, "id" | "started_at">;
  name: string;
  task: string;
  shard: number;
  attempt: number;
}

export interface Hit {
  source: Source;
  line: LogLine;
}

/** What a search has found so far. */
export interface Result {
  state: "searching" | "done" | "stopped" | "limited" | "failed";
  error?: string;
  hits: readonly Hit[];
  runs: number;
  searchedRuns: number;
  searchedAttempts: number;
  /** The job has older runs than those that are searched. */
  hasOlderRuns?: boolean;
  /** Set if runs of the period are no longer kept. */
  incomplete?: Incomplete;
  /** The first attempts that were not searched completely, and the number of all of them. */
  gaps: readonly { source: Source; why: string }[];
  gapCount: number;
  /** The number of attempts that printed more than their output_limit. */
  truncated: number;
  /** A run that one of the searched runs has called. */
  calledRun?: string;
}

export class JobSearch {
  /** Its arrays are replaced and never changed, so a shallow copy is a snapshot. */
  readonly result: Result = {
    state: "searching",
    hits: [],
    runs: 0,
    searchedRuns: 0,
    searchedAttempts: 0,
    gaps: [],
    gapCount: 0,
    truncated: 0,
  };
  private readonly abort = new AbortController();

  constructor(readonly request: Request) {}

  stop(): void {
    this.end("stopped");
  }

  private end(state: Result["state"], error = ""): void {
    if (this.result.state !== "searching") return;
    [this.result.state, this.result.error] = [state, error];
    this.abort.abort();
  }

  /** Resolves when the search has ended for any reason. */
  async run(): Promise<void> {
    try {
      const ids = await this.listRuns();
      this.result.runs = ids.length;
      for (const id of ids) {
        await this.searchRun(id);
        this.result.searchedRuns++;
      }
      this.end("done");
    } catch (error) {
      this.end("failed", asApiError(error).message);
    }
  }

  private async listRuns(): Promise<string[]> {
    const { namespace, name: job } = splitJob(this.request.job);
    const { runs: limit } = this.request;
    const since = millis(this.request.since);
    const ids: string[] = [];
    let token: string | undefined;
    do {
      const address = url("/v1/runs", {
        namespace,
        job,
        per_page: Math.min(limit + defaultRuns, runsPerPage),
        page_token: token,
      });
      const { items, next_page_token: next, incomplete } = await get<RunRecordList>(address, this.abort.signal);
      ids.push(...items.filter((run) => run.started_at && (!run.ended_at || millis(run.ended_at) >= since)).map(({ id }) => id));
      const oldest = items.at(-1);
      // The archive may have millions of older runs.
      token = oldest?.archived && millis(oldest.ended_at) < since ? undefined : next;
      this.result.hasOlderRuns = ids.length > limit;
      this.result.incomplete = !this.result.hasOlderRuns && millis(incomplete?.complete_from) > since ? incomplete : undefined;
    } while (token && !this.result.hasOlderRuns);
    return ids.slice(0, limit);
  }

  private async searchRun(id: string): Promise<void> {
    const run = await get<Run>(runApi(id, "", { no_output: true }), this.abort.signal).catch((error: unknown) => {
      if (asApiError(error).status !== 404) throw error; // otherwise it has just left the history
    });
    if (!run) return;
    const tries = triesOf(run).filter(({ task }) => !this.request.task || task.name === this.request.task);
    this.result.calledRun ??= tries.map(({ shard, task }) => shard?.child_run_id ?? task.child_run_id).find(Boolean);
    const started: Promise<() => void>[] = [];
    // Results are recorded in the order of the attempts, so that rows never move.
    for (const one of tries.filter(hasOutput)) {
      started.push(this.searchAttempt(run, one));
      if (started.length === parallelSearches) (await started.shift())?.();
      this.abort.signal.throwIfAborted();
    }
    for (const pending of started) (await pending)();
    this.abort.signal.throwIfAborted();
  }

  /** Returns a function that records the result. It never rejects. */
  private async searchAttempt({ id, started_at }: Run, { name, task, shard, attempt }: Try): Promise<() => void> {
    const ref = { task: task.name, shard: shard?.shard ?? 0, attempt: attempt?.number ?? 0 };
    const source = { run: { id, started_at }, name, ...ref };
    const { grep, ignore_case, stream, since } = this.request;
    const truncated = !!attempt?.truncated && !attempt.output_error;
    try {
      const found = await search({ run: id, ...ref }, { grep, ignore_case, stream, since }, maxHits + 1, this.abort.signal);
      return () => this.record(source, found.lines, found.missing, truncated);
    } catch (error) {
      const { status, message } = asApiError(error);
      const wouldRecur = [400, 401, 403].includes(status);
      return () => (wouldRecur ? this.end("failed", message) : this.record(source, [], message, truncated));
    }
  }

  private record(source: Source, lines: LogLine[], missing: string, truncated: boolean): void {
    const { result } = this;
    if (result.state !== "searching") return;
    result.searchedAttempts++;
    if (truncated) result.truncated++;
    if (missing) result.gapCount++;
    if (missing && result.gaps.length < maxGaps) result.gaps = [...result.gaps, { source, why: missing }];
    const room = maxHits - result.hits.length;
    if (lines.length > 0) result.hits = [...result.hits, ...lines.slice(0, room).map((line) => ({ source, line }))];
    if (lines.length > room) this.end("limited");
  }
}

/** An attempt that only opens its run, or that could not start, has printed nothing. */
function hasOutput(one: Try): boolean {
  const isOpener = one.shard?.opener && one.attempt === one.shard.attempt;
  return hasLog(one) && !isOpener && one.attempt?.outcome !== "start_failed";
}
