import { useEffect, useState } from "preact/hooks";
import { ApiError, asApiError, get, send } from "../api/client";
import { identity, isOwnJob } from "../api/identity";
import type { Answer } from "../api/query";
import type { ChangedJob, OutdatedRuns, RunRecord } from "../api/schema";
import { shortRun } from "../components/Links";
import { Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { jobId, jobLabel, runApi, url } from "../urls";
import { field, type Action, type Target } from "./ActionDialog";
import { Check } from "./fields";
import { Preview } from "./Preview";
import type { BulkRetry } from "./retryPlan";

/** What the actions need to know about a run. */
export type RunRef = Pick<
  RunRecord,
  "id" | "namespace" | "job" | "state" | "archived" | "started_by" | "requested_by" | "caller" | "command"
>;

export const isActive = (run: RunRef) => run.state === "pending" || run.state === "running";

export const canRetry = (run: RunRef) => !run.archived && !run.command && (run.state === "failed" || run.state === "cancelled");

/** A run as the target of a POST request to a path below it. */
export const runTarget = (run: RunRef, below: string): Target => ({
  name: `${jobLabel(jobId(run))} ${shortRun(run.id)}`,
  requires: { to: "operate", namespace: run.namespace },
  perform: () => send("POST", runApi(run.id, below)),
});

export const RetryEffect = () => <p>{t("Tasks that did not succeed run again, followed by the tasks that depend on them.")}</p>;

type Outdated = OutdatedRuns["runs"];

const idsPerRequest = 100;
/** The dialog names this many changed jobs. */
const maxChanged = 5;

async function findOutdated(runs: RunRef[]): Promise<Outdated> {
  const left = runs.map(({ id }) => id);
  const outdated: Outdated = {};
  while (left.length > 0) {
    Object.assign(
      outdated,
      (await get<OutdatedRuns>(url("/v1/outdated-runs", { id: left.splice(0, idsPerRequest).join() }))).runs,
    );
  }
  return outdated;
}

/** Names the jobs that have changed, with their versions. */
export function ChangedJobs({ jobs }: { jobs: ChangedJob[] }) {
  const textOf = ({ job, version, current_version: current }: ChangedJob) =>
    t("Job {job} has changed from version {from} to {to}.", { job, from: String(version), to: String(current) });
  const texts = [...new Set(jobs.map(textOf))];
  return (
    <>
      {texts.slice(0, maxChanged).map((text) => (
        <p key={text}>{text}</p>
      ))}
      {texts.length > maxChanged && t("and {n} more", { n: texts.length - maxChanged })}
    </>
  );
}

/** Asks for the version with which to retry, if the job of a run, or a job that it has called, has changed. */
function VersionChoice({ find }: { find: () => Promise<Outdated> }) {
  const [{ data: outdated, error }, setAnswer] = useState<Answer<Outdated>>({});
  useEffect(() => {
    find().then(
      (data) => setAnswer({ data }),
      (failure: unknown) => setAnswer({ error: asApiError(failure) }),
    );
  }, [find]);
  const jobs = Object.values(outdated ?? {}).flat();
  if (error) return <Notice tone="bad">{error.message}</Notice>;
  if (jobs.length === 0) return <span hidden aria-busy={!outdated} />;
  return (
    <>
      <Notice tone="info">
        <ChangedJobs jobs={jobs} />
      </Notice>
      <div class="field" role="radiogroup" aria-label={t("Version")}>
        <Check type="radio" name="version" value="current" label={t("Use the current version")} defaultChecked />
        <Check type="radio" name="version" value="own" label={t("Use the version that the run has used")} />
      </div>
    </>
  );
}

/** Retries runs of a list. It never uses an old version of a job unless the person has chosen that. */
export function retry(selected: RunRef[]): Action {
  const runs = selected.filter(canRetry);
  let found: Promise<Outdated> | undefined;
  const find = () => (found = findOutdated(runs));
  const optionsOf = async (run: RunRef, form: FormData) => ({
    update: run.id in (await (found ?? find())) && field(form, "version") !== "own",
  });
  // The overview offers retries, but their previews do not fit into its first load.
  let loaded: Promise<BulkRetry> | undefined;
  const bulk = () => (loaded ??= import("../shell/later").then(({ bulkRetry }) => bulkRetry(runs, optionsOf)));
  const targetOf = (run: RunRef): Target => ({
    ...runTarget(run, ""),
    perform: async (form) => {
      const changed = run.id in (await (found ?? find()));
      if (changed && !form.has("version"))
        throw new ApiError(t("The job has changed since this run. Choose a version, and try again."));
      return (await bulk()).perform(run, form);
    },
  });
  return {
    verb: t("Retry"),
    icon: "retry",
    body: (
      <>
        <RetryEffect />
        <VersionChoice find={find} />
        <Preview dryRun={async (form) => (await bulk()).preview(form)} />
      </>
    ),
    targets: runs.map(targetOf),
  };
}

/** Whether the caller has started a run of one of its own jobs, or the run that called it. */
function isOwnRun(run: RunRef): boolean {
  const me = identity.value;
  if (!me?.name || !me.jobs) return false;
  return [run.started_by, ...(run.requested_by ?? [])].includes(me.name) && (!!run.caller || isOwnJob(jobId(run)));
}

export const cancel = (runs: RunRef[]): Action => ({
  verb: t("Cancel run"),
  icon: "cross",
  dangerous: true,
  body: <p>{t("Running tasks are stopped, and the remaining tasks are cancelled.")}</p>,
  targets: runs.filter(isActive).map((run) => ({
    ...runTarget(run, "/cancel"),
    requires: { to: "operate", namespace: run.namespace, granted: isOwnRun(run) },
  })),
});
