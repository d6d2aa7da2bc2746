import { send } from "../api/client";
import type { Job } from "../api/schema";
import { t } from "../i18n/i18n";
import { jobApi, jobId, jobLabel, splitJob, type JobId } from "../urls";
import { type Action, type Target } from "./ActionDialog";
import { durationField } from "./durationField";
import { Field, optionalField } from "./fields";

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
      send("POST", jobApi(id, "/pause", { for: durationField(form, "for", "2h"), pause_reason: optionalField(form, "reason") })),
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
