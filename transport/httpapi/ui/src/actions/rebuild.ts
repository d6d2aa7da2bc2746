// The answer "rebuild": a side run writes results again, and a retry then uses them.

import { ApiError, asApiError, get, send } from "../api/client";
import type { Rebuild, RetryRun, Run } from "../api/schema";
import { shownState } from "../components/states";
import { t } from "../i18n/i18n";
import { jobId, jobLabel, runApi, type JobId } from "../urls";
import { Unanswered } from "./Question";
import { isActive } from "./runs";
import { starterOf } from "./start";

const pollEvery = 1000;
/** A wait survives this many failed polls in a row, such as those during an election. */
const maxFailedPolls = 30;

/** Waits until a run has ended. */
async function ended(run: Run): Promise<Run> {
  for (let failed = 0; isActive(run);) {
    await new Promise((resolve) => setTimeout(resolve, pollEvery));
    try {
      run = await get<Run>(runApi(run.id, "", { no_output: true }));
      failed = 0;
    } catch (error) {
      if (++failed > maxFailedPolls) throw error;
    }
  }
  return run;
}

interface Request extends Rebuild {
  namespace: string;
  tasks?: string[];
}

async function perform({ tasks, time, run_id: id, ...job }: Request, options: RetryRun): Promise<Run> {
  const side = await starterOf(jobId(job))({ time, tasks });
  const names = { run: side.id, job: jobLabel(jobId(job)) };
  if (shownState(await ended(side).catch(() => side)) !== "succeeded")
    throw new ApiError(t("Side run {run} of job {job} has not succeeded, so nothing was retried.", names));
  try {
    return await send<Run>("POST", runApi(id, "/retry"), { ...options, rebuilt: true });
  } catch (error) {
    // The next question may look like this one, and must not inherit the answer.
    for (const input of document.querySelectorAll<HTMLInputElement>(".question [value=rebuild]")) input.checked = false;
    const { reason, message } = asApiError(error);
    const refused = t("Side run {run} of job {job} has succeeded, but nothing was retried.", names);
    throw reason === "needs_answer"
      ? new Unanswered(`${refused} ${t("Answer the next question in the preview.")}`)
      : new ApiError(`${refused} ${message}`);
  }
}

/** For each job, the latest retry that uses its rebuilt results. */
const readers = new Map<JobId, Promise<Run>>();

/** Rebuilds results and retries a run. It first waits for the previous such retry, whose results it would replace. */
export function rebuildAndRetry(request: Request, options: RetryRun): Promise<Run> {
  const previous = readers.get(jobId(request))?.then(ended, () => undefined);
  const retry = Promise.resolve(previous).then(() => perform(request, options));
  readers.set(jobId(request), retry);
  return retry;
}
