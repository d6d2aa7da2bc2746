// The tab's side of the event stream: how the node and the leader are, and who wants to hear of which changes.

import { computed, signal } from "@preact/signals";
import { asset } from "../base";
import { t } from "../i18n/i18n";
import type { JobId } from "../urls";
import { observe } from "./observed";
import type { Changes, Greeting, Report, Status } from "./protocol";

export const status = signal<Status>({ reachable: true, contactAt: Date.now() });
export const reachable = computed(() => status.value.reachable);
export const leader = computed(() => status.value.leader);

/** The node that has just taken over. An election is often over before a person could have read of it. */
export const newLeader = signal("");
const showNewLeaderFor = 2000;

/** Why nothing can be changed right now; empty if it can. */
export const writesBlocked = computed(() => {
  if (!reachable.value) return t("Changes are disabled: this node is not responding.");
  return leader.value === null ? t("Changes are disabled: the cluster has no leader.") : "";
});

/** Which changes make an answer stale: those of some kinds of event, and only if they are about a job or a run. */
export interface Interest {
  on?: readonly string[];
  job?: JobId;
  run?: string;
}

const listeners = new Set<(changes: Changes, now: boolean) => void>();

function concerns({ on = [], job, run }: Interest, { kinds, jobs, runs }: Changes): boolean {
  if (!kinds) return true;
  return (
    on.some((kind) => kinds.includes(kind)) && (!job || !jobs || jobs.includes(job)) && (!run || !runs || runs.includes(run))
  );
}

/** Calls back after each change of interest, until the returned function is called. */
export function onChange(interest: () => Interest, changed: (now: boolean) => void): () => void {
  const listener = (changes: Changes, now: boolean) => {
    if (concerns(interest(), changes)) changed(now);
  };
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Has everything that is shown read again at once. */
export function refresh(): void {
  for (const listener of listeners) listener({}, true);
}

let newLeaderTimer = 0;

function receive({ data: report }: MessageEvent<Report>): void {
  const [before, after] = [leader.value, report.status.leader];
  status.value = report.status;
  if (before !== undefined && after !== undefined && before !== after) {
    newLeader.value = after ?? "";
    clearTimeout(newLeaderTimer);
    newLeaderTimer = setTimeout(() => (newLeader.value = ""), showNewLeaderFor);
  }
  report.events?.forEach(observe);
  if (report.changes) for (const listener of listeners) listener(report.changes, false);
}

export function connect(): void {
  const script = asset(WORKER_URL);
  const port = "SharedWorker" in window ? new SharedWorker(script).port : new Worker(script);
  const greet = (greeting: Greeting) => port.postMessage(greeting);
  port.onmessage = receive;
  greet("join");
  addEventListener("pagehide", () => greet("leave"));
  addEventListener("pageshow", () => greet("join"));
  document.addEventListener("visibilitychange", () => {
    if (!document.hidden) refresh();
  });
}
