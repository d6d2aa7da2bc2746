// The one switch for the zone of every time that is shown.

import { signal } from "@preact/signals";
import { get } from "../api/client";
import type { Timezones } from "../api/schema";
import { onChange } from "../live/live";
import { preference } from "../stored";
import { url, type JobId } from "../urls";
import { knownZone } from "./wallclock";

export const zoneChoice = preference("zone", ["mine", "job", "utc"], "mine");

const browserZone = knownZone(Intl.DateTimeFormat().resolvedOptions().timeZone);

const perRequest = 100;
const maxKnown = 5000;
const retryAfter = 5000;

const known = new Map<JobId, string>();
const asked = new Set<JobId>();
const waiting: JobId[] = [];
/** Changes when zones have arrived, or have to be asked for again. */
const revision = signal(0);

function askAgain(): void {
  asked.clear();
  revision.value++;
}

onChange(() => ({ on: ["job"] }), askAgain);

async function fetchWaiting(): Promise<void> {
  while (waiting.length > 0) {
    const jobs = waiting.splice(0, perRequest);
    const answer = await get<Timezones>(url("/v1/timezones", { jobs: jobs.join() })).catch(() => undefined);
    if (!answer) setTimeout(askAgain, retryAfter);
    if (known.size > maxKnown) [known, asked].forEach((all) => all.clear());
    for (const [job, zone] of Object.entries(answer?.zones ?? {})) known.set(job, knownZone(zone));
    revision.value++;
  }
}

/** The zone of a job; UTC until it has been fetched, together with the others that are on the screen. */
function zoneOfJob(job: JobId): string {
  if (revision.value >= 0 && !asked.has(job)) {
    asked.add(job);
    if (waiting.push(job) === 1) setTimeout(() => void fetchWaiting());
  }
  return known.get(job) ?? "UTC";
}

/** The zone in which to show a time. With "job" chosen, one that is of no job is in `own`, or in UTC. */
export function zoneFor(job?: JobId, own = "UTC"): string {
  if (zoneChoice.value === "job") return job ? zoneOfJob(job) : knownZone(own);
  return zoneChoice.value === "mine" ? browserZone : "UTC";
}
