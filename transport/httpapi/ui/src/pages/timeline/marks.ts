// What stands on the axis of time. The canvas and its table are both made of these.

import type { Bins, DueBins, DueJob, Timeline } from "../../api/schema";
import { isPlanned, outcomeOf } from "../../components/states";
import { parseDuration } from "../../time/wallclock";
import type { JobId } from "../../urls";
import type { Span } from "./span";

export interface Mark {
  /** When it is due; of a bin, where that begins. */
  at: number;
  /** The scheduled time that a healed or backfilled run is for. Such a run is drawn where it was requested. */
  for?: number;
  /** When its run started, and when that, the last of its times or its bin ended. 0 where there is none. */
  start: number;
  end: number;
  /** That of a run; skipped, missed; committed, due or will_skip for what is to come; skipped_as_planned for both. */
  state: string;
  reason?: string;
  job?: JobId;
  run?: string;
  /** For how many times it stands. */
  count: number;
  /** Set for a bin: how many of its times failed, were skipped as planned, were skipped otherwise, and have an active run. */
  bin?: { failed: number; skipped: number; planned?: number; active?: number };
}

export interface Lane {
  key: string;
  /** A job has marks. A group has heat: bars as high as its bins are full. */
  kind: "job" | "group";
  /** From when on nothing was dropped from the history; 0 if nothing was. */
  keptFrom: number;
  marks: Mark[];
}

export const spanOf = (range: { from?: string | null; to?: string | null }): Span => ({
  from: Date.parse(range.from ?? ""),
  to: Date.parse(range.to ?? ""),
});

export function pastBins(bins: Bins, { from, to }: Span, job?: JobId): Mark[] {
  const width = (to - from) / bins.all.length;
  return bins.all.flatMap((count, i) => {
    const planned = bins.as_planned?.[i] ?? 0;
    const bin = {
      failed: bins.failed[i] ?? 0,
      skipped: (bins.skipped[i] ?? 0) - planned,
      planned,
      active: bins.active?.[i] ?? 0,
    };
    const untroubled = bin.active ? "in_progress" : planned === count ? "skipped_as_planned" : "ran";
    const state = bin.failed ? "failed" : bin.skipped ? "skipped" : untroubled;
    return count ? [{ at: from + i * width, start: 0, end: from + (i + 1) * width, state, job, count, bin }] : [];
  });
}

export function futureBins({ from, step }: DueBins, counts: number[], state = "due", job?: JobId): Mark[] {
  const [begin, width] = [Date.parse(from ?? ""), parseDuration(step)];
  const bin = { failed: 0, skipped: 0 };
  return counts.flatMap((count, i) =>
    count ? [{ at: begin + i * width, start: 0, end: begin + (i + 1) * width, state, job, count, bin }] : [],
  );
}

/** The times to come of a job: one by one if the answer lists them all, or else in bins. */
export function futureOfJob(job: JobId, due: DueJob, bins: DueBins | undefined, counts: number[] | undefined): Mark[] {
  const skipped = due.verdict === "skipped";
  const always = skipped && due.affected === due.count;
  const skip = isPlanned(due.cause?.kind) ? "skipped_as_planned" : "will_skip";
  const times = due.times ?? [];
  if (times.length < due.count && bins && counts) return futureBins(bins, counts, always ? skip : "due", job);
  return times.map((time) => {
    const affected = always || (skipped && time === due.at);
    const [state, reason] = affected ? [skip, due.cause?.kind] : ["due"];
    return { at: Date.parse(time ?? ""), start: 0, end: 0, state, reason, job, count: 1 };
  });
}

/** The lanes of an answer, with what the log has: the past, and the fires that are given to nodes already. */
export function lanesOf(answer: Timeline, kind: Lane["kind"], now: number): Lane[] {
  const lanes = answer.rows.map(({ key, kept_from, bins }): Lane => {
    // Bins do not tell committed fires from those that ran, so the bins to come are left to the forecast.
    const marks = bins ? pastBins(bins, spanOf(answer), kind === "job" ? key : undefined).filter(({ at }) => at <= now) : [];
    return { key, kind, keptFrom: kept_from ? Date.parse(kept_from) : 0, marks };
  });
  const items = answer.items;
  items?.row.forEach((row, i) => {
    const [at = 0, start = 0, end = 0, count = 1] = [items.due[i], items.start[i], items.end[i], items.count[i]];
    const [state = "", reason, job, run] = [items.state[i], items.reason[i], items.job[i], items.run[i]];
    const committed = state === "pending" && at > now;
    lanes[row]?.marks.push({
      at,
      for: items.for?.[i] || undefined,
      start,
      end,
      state: committed ? "committed" : outcomeOf(state, reason),
      reason,
      job,
      run,
      count,
    });
  });
  return lanes;
}

/** Adds what is foreseen. The answers are of different moments, so a time that the log has is left out of it. */
export function withFuture(lane: Lane, future: Mark[] = []): Lane {
  const last = lane.marks.at(-1);
  const decided = last && !last.bin ? last.at : 0;
  return { ...lane, marks: [...lane.marks, ...future.filter((mark) => Math.max(mark.at, mark.end) > decided)] };
}

/** Where a mark ends. That of a run which goes on, or waits, is now. */
export const endOf = (mark: Mark, now: number) =>
  Math.max(mark.at, mark.end || (mark.state === "running" || mark.state === "pending" ? now : mark.start));

export const isWithin = (mark: Mark, span: Span, now: number) => mark.at < span.to && endOf(mark, now) >= span.from;
