// Searches the output of a job's runs, with the rules and bounds of "rota logs JOB --grep". It begins with the newest run.

import { asApiError, get } from "../../api/client";
import type { AttemptMatches, Incomplete, RunMatches, LogLine, RunRecord, RunRecordList } from "../../api/schema";
import { millis } from "../../components/Time";
import { search, type LineQuery } from "../../log/search";
import { runApi, splitJob, url, type JobId } from "../../urls";

/** How many runs are searched without a period, and at most. */
export const defaultRuns = 20;
export const maxRuns = 10_000;
/** The search ends when it has found this many lines. */
export const maxHits = 5000;
/** At most this many attempts that could not be searched completely are named. */
const maxGaps = 20;
const runsPerPage = 500;

export interface Request extends LineQuery {
  job: JobId;
  runs: number;
  task: string;
}

/** An attempt whose output is searched. */
export interface Source {
  run: Pick<RunRecord, "id" | "started_at">;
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
      const runs = await this.listRuns();
      this.result.runs = runs.length;
      for (const run of runs) {
        await this.searchRun(run);
        this.result.searchedRuns++;
      }
      this.end("done");
    } catch (error) {
      this.end("failed", asApiError(error).message);
    }
  }

  private async listRuns(): Promise<Source["run"][]> {
    const { namespace, name: job } = splitJob(this.request.job);
    const { runs: limit } = this.request;
    const since = millis(this.request.since);
    const runs: Source["run"][] = [];
    let token: string | undefined;
    do {
      const address = url("/v1/runs", {
        namespace,
        job,
        per_page: Math.min(limit + defaultRuns, runsPerPage),
        page_token: token,
      });
      const { items, next_page_token: next, incomplete } = await get<RunRecordList>(address, this.abort.signal);
      const inPeriod = items.filter((run) => run.started_at && (!run.ended_at || millis(run.ended_at) >= since));
      runs.push(...inPeriod.map(({ id, started_at }) => ({ id, started_at })));
      const oldest = items.at(-1);
      // The archive may have millions of older runs.
      token = oldest?.archived && millis(oldest.ended_at) < since ? undefined : next;
      this.result.hasOlderRuns = runs.length > limit;
      this.result.incomplete = !this.result.hasOlderRuns && millis(incomplete?.complete_from) > since ? incomplete : undefined;
    } while (token && !this.result.hasOlderRuns);
    return runs.slice(0, limit);
  }

  private get query(): LineQuery {
    const { grep, ignore_case, stream, since } = this.request;
    return { grep, ignore_case, stream, since };
  }

  private async searchRun(run: Source["run"]): Promise<void> {
    const { result, abort } = this;
    let token: string | undefined;
    do {
      const address = runApi(run.id, "/matches", { ...this.query, task: this.request.task, page_token: token });
      const page = await get<RunMatches>(address, abort.signal).catch((error: unknown) => {
        if (asApiError(error).status !== 404) throw error; // otherwise the run has just left the history
      });
      if (!page) return;
      result.calledRun ??= page.called_run_id;
      result.truncated += page.truncated ?? 0;
      result.searchedAttempts += page.searched - page.attempts.length;
      for (const found of page.attempts) await this.finishAttempt(run, found);
      token = page.next_page_token;
    } while (token);
  }

  /** Records the matches of an attempt, after searching what the server has left of a long output. */
  private async finishAttempt(run: Source["run"], found: AttemptMatches): Promise<void> {
    const { task, shard, attempt } = found;
    const source = { run, task, shard, attempt, name: found.sharded || found.name ? `${task}/${found.name ?? shard}` : task };
    const { lines, missing } = await search(
      { run: run.id, task, shard, attempt },
      this.query,
      maxHits + 1,
      this.abort.signal,
      found,
    ).catch((error: unknown) => ({ lines: found.lines, missing: asApiError(error).message }));
    this.abort.signal.throwIfAborted();
    this.record(source, lines, missing);
    this.abort.signal.throwIfAborted();
  }

  private record(source: Source, lines: LogLine[], missing: string): void {
    const { result } = this;
    result.searchedAttempts++;
    if (missing) result.gapCount++;
    if (missing && result.gaps.length < maxGaps) result.gaps = [...result.gaps, { source, why: missing }];
    const room = maxHits - result.hits.length;
    if (lines.length > 0) result.hits = [...result.hits, ...lines.slice(0, room).map((line) => ({ source, line }))];
    if (lines.length > room) this.end("limited");
  }
}
