// The ways to continue one run. Where the API can plan a retry, the dialog shows which tasks are kept and which run.

import { field, type Action, type Target } from "../../actions/ActionDialog";
import { Check, Field, listField, Select } from "../../actions/fields";
import { Preview } from "../../actions/Preview";
import { maxNamed, planRetry, retryPlanOf, RetryPreview, unstartedSteps } from "../../actions/retryPlan";
import { canRetry, ChangedJobs, isActive, RetryEffect, runTarget } from "../../actions/runs";
import { ApiError, asApiError, send } from "../../api/client";
import type { RetryRun, Run } from "../../api/schema";
import { Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { navigate } from "../../router";
import { runApi, runPage } from "../../urls";

/** Opens the run that a retry has returned, if it is a new one. A confirmation is passed on. */
const follow = (run: Run) => (next: Run | string) =>
  typeof next === "string" ? next : next.id !== run.id && navigate(runPage(next.id));

/**
 * Previews a retry. If it is refused only because of steps that never ran, the preview lists them and refers to the
 * checkbox, because the server's error refers to commands and flags.
 */
async function preview(run: Run, options: RetryRun, form: FormData) {
  try {
    return <RetryPreview {...await planRetry(run.id, options, form)} />;
  } catch (refusal) {
    if (asApiError(refusal).status !== 409 || !options.mark_done || options.mark_unstarted) throw refusal;
    const steps = await retryPlanOf(run.id, { ...options, mark_unstarted: true }).then(unstartedSteps, () => "");
    if (!steps) throw refusal;
    return (
      <Notice tone="warn">
        {t(
          "These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.",
          { steps },
        )}
      </Notice>
    );
  }
}

/** Offers the tasks that have not succeeded, beginning with those that failed. Of skipped tasks it offers those that the run owed. */
function MarkDone({ run: { tasks = [], cancelling, owed = [] } }: { run: Run }) {
  const offered = ["failed", "cancelled", "upstream_failed", "skipped"].flatMap((state) =>
    tasks.filter(
      (task) => task.state === state && (state === "skipped" ? owed.includes(task.name) : task.wait_driver !== "approval"),
    ),
  );
  if (offered.length === 0) return null;
  const label = t("Mark as done, if you have done the work by hand");
  return (
    <div class="field" role="group" aria-label={label}>
      {label}
      <div class="spaced">
        {offered.slice(0, maxNamed).map(({ name, shards, state }) => (
          <Check
            key={name}
            name="done"
            value={name}
            label={
              shards <= 1
                ? name
                : state === "failed" && !cancelling
                  ? t("{task} (its failed shards)", { task: name })
                  : t("{task} (all {n} shards; with max_failures, only those that started)", { task: name, n: shards })
            }
          />
        ))}
        {offered.length > maxNamed && t("and {n} more", { n: offered.length - maxNamed })}
      </div>
      {offered.some((task) => task.wait_driver === "job") && (
        <Check name="unstarted" label={t("In the called runs, also pass the steps that never ran")} />
      )}
    </div>
  );
}

const versionChange = (run: Run) => (
  <p>{t("The run continues with version {to} instead of {from}.", { to: run.current_version ?? 0, from: run.version })}</p>
);

/** Warns that a retry does not use the current version of the job, or of a job that it calls. */
function OldVersion({ run }: { run: Run }) {
  const { job, version, current_version: current } = run;
  const jobs = run.changed_jobs ?? (current ? [{ job, version, current_version: current }] : []);
  if (jobs.length === 0) return null;
  const action = isActive(run) ? t("Continue with the current version") : t("Retry with the current version");
  return (
    <Notice tone="warn">
      <ChangedJobs jobs={jobs} />
      <p>{t("This uses the old version. To use the current one, choose “{action}” instead.", { action })}</p>
    </Notice>
  );
}

/** Retries a run that has ended. With `update` it continues with the current version of its job. */
export function retryRun(run: Run, update: boolean): Action {
  const offered = canRetry(run) && (!update || !!run.changed_jobs);
  const succeeded = run.tasks?.filter(({ state }) => state === "succeeded") ?? [];
  const optionsOf = (form: FormData) => ({
    update,
    from_tasks: [field(form, "from")].filter(Boolean),
    mark_done: form.has("done") ? (form.getAll("done") as string[]) : undefined,
    mark_unstarted: (form.has("done") && form.has("unstarted")) || undefined,
  });
  const dryRun = (form: FormData) => preview(run, optionsOf(form), form);
  const perform = async (form: FormData) => (await planRetry(run.id, optionsOf(form), form)).start().then(follow(run));
  return {
    verb: update ? t("Retry with the current version") : t("Retry"),
    icon: "retry",
    body: (
      <>
        <RetryEffect />
        {update ? <ChangedJobs jobs={run.changed_jobs ?? []} /> : <OldVersion run={run} />}
        {succeeded.length > 0 && (
          <Select
            name="from"
            label={t("Also repeat a successful task and all tasks after it")}
            options={[["", t("(none)")], ...succeeded.map(({ name }) => [name, name] as const)]}
          />
        )}
        <MarkDone run={run} />
        <Preview dryRun={dryRun} />
      </>
    ),
    targets: offered ? [{ ...runTarget(run, ""), perform }] : [],
  };
}

/** Moves an active run to the current version of its job. */
export const updateRun = (run: Run): Action => ({
  verb: t("Continue with the current version"),
  icon: "retry",
  body: versionChange(run),
  targets: isActive(run) && run.current_version ? [runTarget(run, "/update")] : [],
});

/** Retries the failed shards of one task, also while the run is active. */
export function retryTask(run: Run): Action {
  const failed = run.tasks?.filter((task) => task.failed > 0 && !task.marked_done) ?? [];
  // An ended run has the question of a whole retry. Only the answer "keep" leaves that retry limited to the shards.
  const planOf = (form: FormData) => (isActive(run) ? undefined : planRetry(run.id, {}, form).catch(() => undefined));
  const keeps = (options?: RetryRun) => !!options?.keep && !options.mark_done;
  const dryRun = async (form: FormData) => {
    const { questions = [], options, effect } = (await planOf(form)) ?? {};
    const ofShards = <p>{t("The failed shards of the task run again, followed by the tasks that depend on it.")}</p>;
    return <RetryPreview questions={questions} effect={questions.length === 0 || keeps(options) ? ofShards : effect} />;
  };
  const perform: Target["perform"] = async (form) => {
    const plan = await planOf(form);
    if (plan?.questions.length && !keeps(plan.options)) return plan.start().then(follow(run));
    const task = field(form, "task");
    const items = failed.find(({ name }) => name === task)?.items;
    const shards = listField(form, "shards").map((given) => {
      const shard = /^\d+$/.test(given) ? Number(given) : items?.find(({ name }) => name === given)?.shard;
      if (shard === undefined) throw new ApiError(t("Task {task} has no shard named {shard}.", { task, shard: given }));
      return shard;
    });
    const keep = keeps(plan?.options) || form.has("anyway");
    return send("POST", runApi(run.id, `/tasks/${encodeURIComponent(task)}/retry`), { shards, keep });
  };
  const sharded = failed.some((task) => task.shards > 1);
  return {
    verb: t("Retry one task"),
    icon: "retry",
    override: { reason: "needs_answer", label: t("Keep what has succeeded, and retry the shards anyway") },
    body: (
      <>
        <OldVersion run={run} />
        <Select name="task" label={t("Task")} options={failed.map(({ name }) => [name, name])} />
        {sharded && (
          <Field
            name="shards"
            label={t("Shards")}
            hint={t("Numbers or names, separated by commas. Leave empty for all failed shards.")}
          />
        )}
        <Preview dryRun={dryRun} />
      </>
    ),
    targets: failed.length > 0 && (run.tasks_total > 1 || sharded) ? [{ ...runTarget(run, ""), perform }] : [],
  };
}
