// The one switch for the zone of every time that is shown.

import { signal } from "@preact/signals";
import { jobInfo } from "../api/jobInfo";
import { preference } from "../stored";
import type { JobId } from "../urls";
import { knownZone, zoneLabel } from "./wallclock";

export const zoneChoice = preference("zone", ["mine", "job", "utc"], "mine");

const browserZone = knownZone(Intl.DateTimeFormat().resolvedOptions().timeZone);

/** The zone in which to show a time. With "job" chosen, a time that belongs to no job is in `own`, or in UTC. */
export function zoneFor(job?: JobId, own = "UTC"): string {
  if (zoneChoice.value === "job") return job ? (jobInfo(job)?.zone ?? "UTC") : knownZone(own);
  return zoneChoice.value === "mine" ? browserZone : "UTC";
}

/** The zone that the heading of the page names. */
export const pageZone = signal("");

/** The name to write after a time. It is empty if the heading of the page already names the zone. */
export const zoneSuffix = (zone: string) => (zone === pageZone.value ? "" : zoneLabel(zone));
