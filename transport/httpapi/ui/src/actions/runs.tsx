import { send } from "../api/client";
import type { RunRecord } from "../api/schema";
import { shortRun } from "../components/Links";
import { t } from "../i18n/i18n";
import { jobId, jobLabel, runApi } from "../urls";
import type { Action, Target } from "./ActionDialog";

export const isActive = (run: RunRecord) => run.state === "pending" || run.state === "running";

/** A run as the target of a POST request to a path below it. */
export const runTarget = (run: RunRecord, below: string): Target => ({
  name: `${jobLabel(jobId(run))} ${shortRun(run.id)}`,
  requires: { to: "operate", namespace: run.namespace },
  perform: () => send("POST", runApi(run.id, below)),
});

const each = (runs: RunRecord[], below: string) => runs.map((run) => runTarget(run, below));

export const retry = (runs: RunRecord[]): Action => ({
  verb: t("Retry"),
  icon: "retry",
  body: <p>{t("Tasks that did not succeed run again, followed by the tasks that depend on them.")}</p>,
  targets: each(
    runs.filter((run) => !run.archived && (run.state === "failed" || run.state === "cancelled")),
    "/retry",
  ),
});

export const cancel = (runs: RunRecord[]): Action => ({
  verb: t("Cancel run"),
  icon: "cross",
  dangerous: true,
  body: <p>{t("Running tasks are stopped, and the remaining tasks are cancelled.")}</p>,
  targets: each(runs.filter(isActive), "/cancel"),
});
