// What this tab has seen happen to the statuses of nodes and to notifications. The cluster keeps their state, not their past.

import { signal } from "@preact/signals";
import type { Event as ApiEvent, NodeRecord, Notification } from "../api/schema";
import { word } from "../i18n/i18n";
import { load, store } from "../stored";
import { clusterTime } from "../time/clock";
import { jobId, type JobId } from "../urls";

export interface Happening {
  /** Equal for two reports of the same thing. */
  id: string;
  at: number;
  kind: "leader" | "node" | "problem" | "cluster" | "notification";
  state: string;
  /** A node, or a receiver. */
  subject: string;
  detail?: string;
  /** The English text of which the detail may be a translation. */
  original?: string;
  job?: JobId;
  run?: string;
}

const maxKept = 500;
const kept = load("sessionStorage", "observed");
export const observed = signal(Array.isArray(kept) ? (kept as Happening[]) : []);

function add(happening: Happening): void {
  if (observed.value.some(({ id }) => id === happening.id)) return;
  observed.value = [happening, ...observed.value.slice(0, maxKept - 1)];
}

addEventListener("pagehide", () => store("sessionStorage", "observed", observed.value));

export function ofNode(
  node: Pick<NodeRecord, "name" | "joined_at" | "status_set_at" | "status_set_by">,
  state: string,
): Happening {
  const since = node.status_set_at ?? node.joined_at;
  const at = since ? Date.parse(since) : clusterTime();
  return { id: `node ${node.name} ${state} ${at}`, at, kind: "node", state, subject: node.name, detail: node.status_set_by };
}

/** Whether a status adds anything to the history of the cluster, which has the nodes that joined, were lost or left. */
export const hasChosenStatus = (status: string, node: Pick<NodeRecord, "status_set_at">) =>
  Boolean(node.status_set_at) && status !== "down" && status !== "left";

export function ofNotification(n: Notification, state: string = n.status): Happening {
  const at = state === "delivered" || !n.occurred_at ? clusterTime() : Date.parse(n.occurred_at);
  const detail = [!n.job && n.receiver, word(n.event), n.last_error].filter(Boolean).join(": ");
  return {
    id: `notification ${n.seq} ${state}`,
    at,
    kind: "notification",
    state,
    subject: n.job ? (n.receiver ?? n.to) : n.event === "receiver_failing" ? "" : (n.subject ?? ""),
    detail,
    job: n.job ? jobId(n) : undefined,
    run: n.run_id,
  };
}

export function observe({ node, notification, deleted }: ApiEvent): void {
  if (node && hasChosenStatus(node.status, node)) add(ofNode(node, node.status));
  // Only a delivery removes one that is pending; those that were given up are removed when they are old.
  if (notification?.status === "pending" && deleted) add(ofNotification(notification, "delivered"));
}
