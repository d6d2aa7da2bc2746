// What the worker reports to the tabs.

import type { Event as ApiEvent } from "../api/schema";

export interface Status {
  /** Whether the page's own node answers, and when it last did, by the browser's clock. */
  reachable: boolean;
  contactAt: number;
  /** The name of that node. */
  node?: string;
  /** The name of the leader: null while there is none, missing while that is not known. */
  leader?: string | null;
  /** What an operator should do about the cluster. */
  advice?: string;
}

/** What has changed since the last report. A missing list stands for all. */
export interface Changes {
  kinds?: string[];
  jobs?: string[];
  runs?: string[];
}

export interface Report {
  status: Status;
  changes?: Changes;
  /** Events of nodes and notifications, whole. */
  events?: ApiEvent[];
}

/** What a tab sends: it wants reports from now on, or no more. */
export type Greeting = "join" | "leave";
