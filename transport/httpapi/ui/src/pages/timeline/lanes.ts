// Fetches the lanes that are in sight, past and future.

import { useMemo } from "preact/hooks";
import { paramOf, useQuery, windowOf, type Answer } from "../../api/query";
import type { Forecast, Timeline } from "../../api/schema";
import { clusterTime } from "../../time/clock";
import { jobId, jobLabel, url, type Params } from "../../urls";
import { futureBins, futureOfJob, lanesOf, withFuture, type Lane, type Mark } from "./marks";
import type { Span } from "./span";

/** A period as the address has it, so that one which follows the clock is the same request each time. */
export interface Period {
  from: string;
  to: string;
  span: Span;
}

export interface Lanes {
  /** Undefined until the first answer. */
  total?: number;
  at: (index: number) => Lane | undefined;
  /** The index of a lane that is loaded. */
  find: (key: string) => number | undefined;
  /** The lanes are those that were asked for, and not of the request before. */
  current: boolean;
  answers: Answer<unknown>[];
}

/** Marks of a job need finer bins than the bars of a group. */
const binsOf = (group: string) => (group === "job" ? 300 : 150);

/** Without a sign, one route would look back and the other ahead. */
const signed = (time: string) => (/^\d[^-]*$/.test(time) ? `+${time}` : time);

const maxGroups = 1000;

function futureOf(forecast: Forecast | undefined, group: string): Map<string, Mark[]> {
  const { bins, future } = forecast ?? {};
  const counts = new Map(bins?.groups?.map(({ name, counts }) => [name, counts]));
  if (group === "all" && bins) counts.set("all", bins.counts);
  if (group !== "job") return new Map(bins && [...counts].map(([name, ofGroup]) => [name, futureBins(bins, ofGroup)]));
  return new Map(
    future?.items.map((due) => {
      const id = jobId(due.job);
      return [id, futureOfJob(id, due, bins, counts.get(jobLabel(id)))];
    }),
  );
}

/** What to ask of /v1/upcoming for the rows of an answer; null if there is nothing. Nodes are chosen only seconds ahead. */
function futureRequest(jobs: Params, group: string, { from, to, span }: Period, past?: Timeline): string | null {
  if (span.to <= clusterTime() + 100 || group === "node" || (group !== "all" && !past?.rows.length)) return null;
  const step = `${Math.ceil((span.to - span.from) / binsOf(group))}ms`;
  const period = { from: span.from > clusterTime() ? from : null, to, step };
  if (group === "all") return url("/v1/upcoming", { ...jobs, ...period, limit: 1 });
  const rows = past?.rows ?? [];
  const chosen =
    group === "job"
      ? { first: rows[0]?.key, last: rows.at(-1)?.key, limit: rows.length }
      : { limit: Math.min(past?.total ?? 1, maxGroups) };
  return url("/v1/upcoming", { ...jobs, ...period, group, ...chosen });
}

/** The lanes from `first` to `last` of some jobs, grouped as /v1/timeline does. Without `jobs` there are none. */
export function useLanes(jobs: Params | null, group: string, period: Period, first: number, last: number): Lanes {
  const ofJobs = group === "job";
  const { from, to, span } = period;
  const every = Math.min(Math.max((span.to - span.from) / 100, 1000), 15_000);
  const request =
    jobs &&
    url("/v1/timeline", {
      ...jobs,
      group,
      from: signed(from),
      to: signed(to),
      px: binsOf(group),
      bins: !ofJobs,
      ...windowOf(first, last),
    });
  const past = useQuery<Timeline>(request, { on: ofJobs ? ["run", "fire", "job"] : ["job"], every });
  const data = paramOf(past, "group") === group ? past.data : undefined;
  const future = useQuery<Forecast>(jobs && futureRequest(jobs, group, period, data), { on: ["job"], every: 2 * every });
  const lanes = useMemo(() => {
    const toCome = futureOf(future.data, group);
    return data
      ? lanesOf(data, group === "job" ? "job" : "group", clusterTime()).map((lane) => withFuture(lane, toCome.get(lane.key)))
      : [];
  }, [data, future.data, group]);
  const offset = Number(paramOf(past, "offset"));
  const find = (key: string) => {
    const i = lanes.findIndex((lane) => lane.key === key);
    return i < 0 ? undefined : offset + i;
  };
  return {
    find,
    current: past.of === request,
    total: data?.total,
    at: (index) => lanes[index - offset],
    answers: [past, future],
  };
}
