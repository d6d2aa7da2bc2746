import { ApiError, send } from "../api/client";
import type { Job, Param, Run, SpecChange } from "../api/schema";
import { Changes } from "../components/Changes";
import { t } from "../i18n/i18n";
import { navigate } from "../router";
import { zoneFor } from "../time/zone";
import { jobApi, jobId, jobLabel, runPage, splitJob, type JobId } from "../urls";
import { field, type Action, type Target } from "./ActionDialog";
import { Consequences } from "./Consequences";
import { Field, optionalField, Select, timeField, TimeField } from "./fields";

export const inNamespaceOf = (id: JobId, to: "operate" | "apply" = "operate") => ({ to, namespace: splitJob(id).namespace });

export const each = (jobs: Job[], perform: (id: JobId, form: FormData) => Promise<unknown>, to?: "apply"): Target[] =>
  jobs.map(jobId).map((id) => ({ name: jobLabel(id), requires: inNamespaceOf(id, to), perform: (form) => perform(id, form) }));

export const pause = (jobs: Job[]): Action => ({
  verb: t("Pause"),
  icon: "pause",
  body: (
    <>
      <p>{t("Active runs continue. Scheduled times are skipped, and recorded in the ledger, until the pause ends.")}</p>
      <Field name="for" label={t("Duration, such as 30m, 2h or 7d")} hint={t("Leave empty to pause until you resume.")} />
      <Field name="reason" label={t("Reason")} />
    </>
  ),
  targets: each(
    jobs.filter((job) => !job.paused),
    (id, form) =>
      send("POST", jobApi(id, "/pause", { for: optionalField(form, "for"), pause_reason: optionalField(form, "reason") })),
  ),
});

export const resume = (jobs: Job[]): Action => ({
  verb: t("Resume"),
  icon: "play",
  body: <p>{t("Scheduled runs start again. Times that were skipped during the pause do not run.")}</p>,
  targets: each(
    jobs.filter((job) => job.paused),
    (id) => send("POST", jobApi(id, "/resume")),
  ),
});

export const release = (jobs: Job[]): Action => ({
  verb: t("Release"),
  icon: "check",
  body: (
    <p>
      {t(
        "Shadow mode ends, and the job starts to run on its schedule. Disable it in the other scheduler first, or it will run twice.",
      )}
    </p>
  ),
  targets: each(
    jobs.filter((job) => job.shadow),
    (id) => send("POST", jobApi(id, "/release")),
  ),
});

function ParamField({ param }: { param: Param }) {
  const shared = { name: `param ${param.name}`, label: param.name, hint: param.description, required: param.required };
  const choices = param.one_of ?? (param.type === "bool" ? ["true", "false"] : undefined);
  if (!choices) return <Field {...shared} placeholder={param.default} />;
  const unset = param.default === undefined ? "" : t("Default: {value}", { value: param.default });
  return <Select {...shared} options={[["", unset], ...choices.map((choice) => [choice, choice] as const)]} />;
}

export const ParamFields = ({ params }: { params: Param[] }) => (
  <>
    {params.map((param) => (
      <ParamField key={param.name} param={param} />
    ))}
  </>
);

/** The values that were entered into ParamFields. */
export const givenParams = (form: FormData, params: Param[]) =>
  Object.fromEntries(params.map(({ name }) => [name, field(form, `param ${name}`)] as const).filter(([, value]) => value));

/** `crypto.randomUUID` is missing where the page is served without TLS. */
const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** Starts each job once, however often the request is repeated. For a single job with its spec, it asks for the parameters. */
export function start(jobs: Job[]): Action {
  const params = jobs.length === 1 ? (jobs[0]?.spec?.params ?? []) : [];
  const zone = zoneFor(jobs.length === 1 ? jobs.map(jobId)[0] : undefined);
  const targetOf = (id: JobId): Target => {
    let key = "";
    const perform = async (form: FormData) => {
      const body = { params: givenParams(form, params), time: optionalField(form, "time"), at: timeField(form, "at", zone) };
      key ||= randomKey();
      try {
        const run = await send<Run>("POST", jobApi(id, "/run"), body, { "Idempotency-Key": key });
        if (jobs.length === 1) navigate(runPage(run.id));
      } catch (error) {
        // A refusal is certain, and its key would be refused again.
        if (error instanceof ApiError && error.status >= 400 && error.status < 500) key = "";
        throw error;
      }
    };
    return { name: jobLabel(id), requires: inNamespaceOf(id), perform };
  };
  return {
    verb: t("Run now"),
    icon: "play",
    body: (
      <>
        <ParamFields params={params} />
        <TimeField name="at" label={t("Start at")} zone={zone} hint={t("Leave empty to start now.")} />
        <Field
          name="time"
          label={t("Time (run.time)")}
          placeholder="2026-03-01 02:30"
          hint={t("The date or time whose data the run processes, in the job's time zone. The default is the start of the run.")}
        />
      </>
    ),
    targets: jobs.map(jobId).map(targetOf),
  };
}

export const rollBack = (id: JobId, version: number, changes: SpecChange[]): Action => ({
  verb: t("Roll back to version {version}", { version: String(version) }),
  icon: "retry",
  body: (
    <>
      <p>{t("This version is applied again as a new version. Your job file is not changed.")}</p>
      {changes.length > 0 && <Changes changes={changes} />}
      <Consequences dryRun={jobApi(id, "/rollback", { dry_run: true })} body={{ version }} />
    </>
  ),
  targets: [
    {
      name: jobLabel(id),
      requires: inNamespaceOf(id, "apply"),
      perform: () => send("POST", jobApi(id, "/rollback"), { version }),
    },
  ],
});
