import { useEffect, useState } from "preact/hooks";
import { ApiError, asApiError, send } from "../api/client";
import { currentVersions } from "../api/jobInfo";
import type { Answer } from "../api/query";
import type { RunRecord } from "../api/schema";
import { shortRun } from "../components/Links";
import { Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { jobId, jobLabel, runApi } from "../urls";
import { field, type Action, type Target } from "./ActionDialog";
import { Check } from "./fields";

/** What the actions need to know about a run. */
export type RunRef = Pick<RunRecord, "id" | "namespace" | "job" | "version" | "state" | "archived">;

export const isActive = (run: RunRef) => run.state === "pending" || run.state === "running";

export const canRetry = (run: RunRef) => !run.archived && (run.state === "failed" || run.state === "cancelled");

/** A run as the target of a POST request to a path below it. */
export const runTarget = (run: RunRef, below: string): Target => ({
  name: `${jobLabel(jobId(run))} ${shortRun(run.id)}`,
  requires: { to: "operate", namespace: run.namespace },
  perform: () => send("POST", runApi(run.id, below)),
});

export const RetryEffect = () => <p>{t("Tasks that did not succeed run again, followed by the tasks that depend on them.")}</p>;

/** Maps the runs whose job has changed to the job's current version. */
type Outdated = Map<RunRef, number>;

async function findOutdated(runs: RunRef[]): Promise<Outdated> {
  const versions = await currentVersions(runs.map(jobId));
  const withVersions = runs.map((run) => [run, versions[jobId(run)] ?? run.version] as const);
  return new Map(withVersions.filter(([run, current]) => current !== run.version));
}

/** Asks for the version with which to retry, if any job has changed since its run. */
function VersionChoice({ total, find }: { total: number; find: () => Promise<Outdated> }) {
  const [{ data: outdated, error }, setAnswer] = useState<Answer<Outdated>>({});
  useEffect(() => {
    find().then(
      (data) => setAnswer({ data }),
      (failure: unknown) => setAnswer({ error: asApiError(failure) }),
    );
  }, [find]);
  const [first] = outdated ?? [];
  if (error) return <Notice tone="bad">{error.message}</Notice>;
  if (!outdated || !first) return <span hidden aria-busy={!outdated} />;
  const [{ version: own }, current] = first;
  const [question, update, keep] =
    total === 1
      ? [
          t("The job has changed since this run."),
          t("Use the current version ({version})", { version: String(current) }),
          t("Use the version of the run ({version})", { version: String(own) }),
        ]
      : [
          t("The job has changed for {n} of these runs.", { n: outdated.size }),
          t("Use the current versions"),
          t("Use the versions of the runs"),
        ];
  return (
    <div class="field" role="radiogroup" aria-label={question}>
      <Notice tone="info">{question}</Notice>
      <Check type="radio" name="version" value="current" label={update} defaultChecked />
      <Check type="radio" name="version" value="own" label={keep} />
    </div>
  );
}

/** Retries runs of a list. It never uses an old version of a job unless the person has chosen that. */
export function retry(selected: RunRef[]): Action {
  const runs = selected.filter(canRetry);
  let found: Promise<Outdated> | undefined;
  const find = () => (found = findOutdated(runs));
  const targetOf = (run: RunRef): Target => ({
    ...runTarget(run, ""),
    perform: async (form) => {
      const changed = (await (found ?? find())).has(run);
      const choice = field(form, "version");
      if (changed && !choice) throw new ApiError(t("The job has changed since this run. Choose a version, and try again."));
      await send("POST", runApi(run.id, "/retry"), changed && choice === "current" ? { update: true } : undefined);
    },
  });
  return {
    verb: t("Retry"),
    icon: "retry",
    body: (
      <>
        <RetryEffect />
        <VersionChoice total={runs.length} find={find} />
      </>
    ),
    targets: runs.map(targetOf),
  };
}

export const cancel = (runs: RunRef[]): Action => ({
  verb: t("Cancel run"),
  icon: "cross",
  dangerous: true,
  body: <p>{t("Running tasks are stopped, and the remaining tasks are cancelled.")}</p>,
  targets: runs.filter(isActive).map((run) => runTarget(run, "/cancel")),
});
