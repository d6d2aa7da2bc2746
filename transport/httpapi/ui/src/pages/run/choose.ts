// Filters and sorts the rows of a run. The address has `state`, `of` (a task), `q` and `sort`.

import { runDuration } from "../../components/RunDuration";
import { millis } from "../../components/Time";
import { gravityOf } from "../../graph/states";
import { hasWords, wordsOf } from "../../graph/words";
import { clusterTime } from "../../time/clock";
import type { Try } from "./attempts";

export const orders = ["state", "shard", "duration", "start", "node"] as const;
export type Order = (typeof orders)[number];

export interface Selection {
  state: string;
  task: string;
  words: string;
  order: Order;
}

/** A run with more rows than this has filters. */
const maxPlainRows = 10;

export const isSharded = ({ task }: Try) => task.shards > 1;

/** Whether a run has a summary and filters, and lists its failures first. */
export const isLarge = (tries: Try[]) => tries.length > maxPlainRows || tries.some(isSharded);

/** The name of the node of each row, as far as the run's shards have it. */
function nodeNamer(tries: Try[]): (one: Try) => string {
  const names = new Map(tries.flatMap(({ shard }) => (shard?.node_name ? [[shard.attempt.node, shard.node_name]] : [])));
  return ({ attempt }) => attempt?.call?.executor ?? names.get(attempt?.node ?? "") ?? "";
}

const collator = new Intl.Collator("en", { numeric: true });

/** Rows without the value come last. Equal rows keep the order of the job's tasks and shards. */
function sorted(tries: Try[], order: Order, nodeOf: (one: Try) => string): Try[] {
  const now = clusterTime();
  const nodes = order === "node" ? [...new Set(tries.map(nodeOf))].sort(collator.compare) : [];
  const nodeRanks = new Map(nodes.map((name, i) => [name, name ? i : nodes.length]));
  const rankOf = {
    shard: () => 0,
    state: ({ result }: Try) => gravityOf(result),
    duration: ({ attempt }: Try) => (attempt && (attempt.ended_at || !attempt.outcome) ? -runDuration(attempt, now) : 0),
    start: ({ attempt }: Try) => millis(attempt?.started_at) || Number.MAX_SAFE_INTEGER,
    node: (one: Try) => nodeRanks.get(nodeOf(one)) ?? 0,
  }[order];
  const ranked = tries.map((one) => ({ one, rank: rankOf(one) }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ one }) => one);
}

/** With a state, each shard has only the row of its present state, so that the rows are as many as the summary says. */
export function choose(tries: Try[], { state, task, words: filter, order }: Selection): Try[] {
  const words = wordsOf(filter);
  const nodeOf = nodeNamer(tries);
  const textOf = (one: Try) => `${one.name} ${one.shard && isSharded(one) ? one.shard.shard : ""} ${nodeOf(one)}`;
  const chosen = tries
    .filter((one) => !task || one.task.name === task)
    .filter((one) => !state || (one.counts && one.result === state))
    .filter((one) => words.length === 0 || hasWords(textOf(one), words));
  return sorted(chosen, order, nodeOf);
}

/** The number of shards and tasks in each state, with the successes first. */
export function tally(tries: Try[]): [state: string, count: number][] {
  const counts = new Map<string, number>();
  for (const { result } of tries.filter((one) => one.counts)) counts.set(result, (counts.get(result) ?? 0) + 1);
  const rankOf = (state: string) => (state === "succeeded" ? -1 : gravityOf(state));
  return [...counts].sort(([a], [b]) => rankOf(a) - rankOf(b));
}
