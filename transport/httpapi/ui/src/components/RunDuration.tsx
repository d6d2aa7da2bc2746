// The duration and the due time of a run, as every view shows them.

import type { RunRecord } from "../api/schema";
import { parseDuration } from "../time/wallclock";
import { Elapsed, millis } from "./Time";

/** The times of a run, a task or a column of the grid. */
interface Timed {
  started_at?: string | null;
  ended_at?: string | null;
  retry_wait?: string;
}

/** The start, moved later by the time between each end and its retry. A duration excludes that time, as in Run.Took. */
function activeFrom({ started_at: start, ended_at: end, retry_wait: wait = "" }: Timed): number {
  return start ? Math.min(millis(start) + (parseDuration(wait) || 0), millis(end) || Infinity) : 0;
}

/** The duration in milliseconds, up to `now` if the run has not ended. It is 0 if the run has not started. */
export function runDuration(run: Timed, now: number): number {
  return run.started_at ? Math.max((millis(run.ended_at) || now) - activeFrom(run), 0) : 0;
}

/** How long a run or a task took, or has been running. */
export function RunDuration({ run }: { run?: Timed }) {
  return <Elapsed from={run && activeFrom(run)} to={run?.ended_at} />;
}

/** Whether a run is due at `not_before` instead of at its creation. */
const beginsDelayed = ({ trigger }: { trigger: string }) => trigger === "delayed" || trigger === "repeat";

/** The time to show as "Due". For a healed or backfilled run, it is the scheduled time that the run is for. */
export function dueOf(run: RunRecord): string | null {
  return run.for ?? run.scheduled_at ?? (beginsDelayed(run) ? run.not_before : null) ?? run.created_at;
}
