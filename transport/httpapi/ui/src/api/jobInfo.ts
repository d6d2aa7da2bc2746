// Facts about the jobs that are on the screen, fetched in batches.

import { signal } from "@preact/signals";
import { onChange } from "../live/live";
import { knownZone } from "../time/wallclock";
import { splitJob, url, type JobId } from "../urls";
import { get } from "./client";
import { isRunner } from "./identity";
import type { Timezones } from "./schema";

interface JobInfo {
  zone: string;
  deleted: boolean;
}

const perRequest = 100;
const maxKnown = 5000;
const retryAfter = 5000;

const known = new Map<JobId, JobInfo>();
const asked = new Set<JobId>();
const waiting: JobId[] = [];
/** Changes when a response has arrived, or when the jobs must be requested again. */
const revision = signal(0);

function askAgain(): void {
  asked.clear();
  revision.value++;
}

onChange(() => ({ on: ["job"] }), askAgain);

async function fetchWaiting(): Promise<void> {
  while (waiting.length > 0) {
    const jobs = waiting.splice(0, perRequest);
    const response = await get<Timezones>(url("/v1/timezones", { jobs: jobs.join() })).catch(() => undefined);
    if (!response) setTimeout(askAgain, retryAfter);
    if (known.size > maxKnown) [known, asked].forEach((all) => all.clear());
    for (const [job, zone] of Object.entries(response?.zones ?? {})) {
      known.set(job, { zone: knownZone(zone), deleted: !!response?.deleted?.includes(job) });
    }
    revision.value++;
  }
}

/** Returns undefined until the job has been fetched. The calling component is then rendered again. */
export function jobInfo(job: JobId): JobInfo | undefined {
  if (isRunner(splitJob(job).namespace)) return undefined;
  if (revision.value >= 0 && !asked.has(job)) {
    asked.add(job);
    if (waiting.push(job) === 1) setTimeout(() => void fetchWaiting());
  }
  return known.get(job);
}
