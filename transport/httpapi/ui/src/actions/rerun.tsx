// The dialog that runs one task of a graph and the tasks after it.

import { useState } from "preact/hooks";
import { asApiError, send } from "../api/client";
import type { Job, RetryPlan, Run } from "../api/schema";
import { millis } from "../components/Time";
import { t } from "../i18n/i18n";
import { navigate } from "../router";
import { timeText } from "../time/format";
import { zoneFor } from "../time/zone";
import { jobApi, jobId, jobLabel, jobPage, runPage } from "../urls";
import { field, type Action } from "./ActionDialog";
import { hasTimes, MakeUpPreview, planBackfill, queuedText, RangeFields } from "./backfills";
import { Check, Select } from "./fields";
import { inNamespaceOf } from "./jobs";
import { Preview, refusalOf } from "./Preview";
import { Plan, planRetry, RetryPreview } from "./retryPlan";
import { givenParams, ParamFields, starterOf } from "./start";

/** Chooses the times to run for, and shows the fields of that choice. */
function Scope({ job, run }: { job: Job; run?: Run }) {
  const zone = zoneFor(jobId(job));
  const time = run && timeText(millis(run.run_time ?? run.scheduled_at), zone);
  const scopes = Object.entries({
    run: time && t("For the time of this run, {time}", { time }),
    period: hasTimes(job) && t("For each time in a period"),
    now: t("Now, as a side run"),
  }).flatMap(([scope, label]) => (label ? { scope, label } : []));
  const [chosen, choose] = useState(scopes[0]?.scope);
  return (
    <>
      <div class="field" role="radiogroup" aria-label={t("Times to run")}>
        {scopes.map(({ scope, label }) => (
          <Check
            key={scope}
            type="radio"
            name="scope"
            value={scope}
            label={label}
            checked={scope === chosen}
            onInput={() => choose(scope)}
          />
        ))}
      </div>
      {chosen === "period" && <RangeFields zone={zone} />}
      {chosen === "now" && (
        <>
          <Check name="only" label={t("Only this task, without the tasks after it")} />
          <ParamFields params={job.spec?.params ?? []} />
        </>
      )}
    </>
  );
}

const openGraph = (run: Run | string) => (typeof run === "string" ? run : navigate(runPage(run.id, { view: "graph" })));

/** The name of the checkbox that gives `keep`. It holds only for the part whose refusal the person has seen. */
const keepName = (form: FormData) => `keep ${["task", "scope", "only"].map((name) => field(form, name)).join()}`;

/** `task` is selected at first. The time of `shown` is offered if that run has succeeded. */
export function rerun(job: Job, task?: string, shown?: Run): Action {
  const id = jobId(job);
  const tasks = job.spec?.tasks ?? [];
  const run = shown?.state === "succeeded" && !shown.archived ? shown : undefined;
  const startRun = starterOf(id);
  const planOf = async (form: FormData, keep: boolean) => {
    const chosen = [field(form, "task")];
    if (field(form, "scope") === "period") {
      const plan = await planBackfill(id, form, { again: true }, { from_tasks: chosen, keep });
      return {
        preview: <MakeUpPreview of={[plan]} />,
        start: () => plan.start().then((n) => (navigate(jobPage(id, "backfills")), n)),
      };
    }
    if (field(form, "scope") === "run" && run) {
      const plan = await planRetry(run.id, { from_tasks: chosen, keep }, form);
      return { preview: <RetryPreview {...plan} />, start: () => plan.start().then(openGraph) };
    }
    const body = { params: givenParams(form), [form.has("only") ? "tasks" : "from_tasks"]: chosen, keep };
    const plan = await send<RetryPlan>("POST", jobApi(id, "/run/plan"), body);
    return { preview: <Plan plan={plan} />, start: () => startRun(body).then(openGraph) };
  };
  const dryRun = async (form: FormData) => {
    try {
      return (await planOf(form, false)).preview;
    } catch (error) {
      if (asApiError(error).reason !== "part_needs_keep") throw error;
      const name = keepName(form);
      return (
        <>
          {refusalOf(error)}
          <Check key={name} name={name} label={t("The chosen tasks need no file of the omitted tasks (--keep)")} />
          {form.has(name) && (await planOf(form, true).then(({ preview }) => preview, refusalOf))}
        </>
      );
    }
  };
  const perform = async (form: FormData) => (await planOf(form, form.has(keepName(form)))).start();
  return {
    verb: t("Rerun from a task"),
    icon: "retry",
    effect: queuedText,
    body: (
      <>
        <p>
          {t(
            "A new run of the current version runs the task and the tasks after it. The outputs of omitted tasks come from the last success.",
          )}
        </p>
        <Select name="task" label={t("Task")} initial={task} options={tasks.map(({ name }) => [name, name])} />
        <Scope job={job} run={run} />
        <Preview dryRun={dryRun} />
      </>
    ),
    targets: tasks.length > 1 ? [{ name: jobLabel(id), requires: inNamespaceOf(id), perform }] : [],
  };
}
