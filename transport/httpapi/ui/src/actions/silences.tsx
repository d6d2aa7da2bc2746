import { send } from "../api/client";
import type { Job, Silence } from "../api/schema";
import { t } from "../i18n/i18n";
import { jobId, jobLabel } from "../urls";
import { field, type Action } from "./ActionDialog";

export const mute = (job: Job): Action => ({
  verb: t("Mute"),
  body: (
    <>
      <p>{t("Alerts about this job are held back for everyone. If it still fails at the end, that is reported.")}</p>
      <label class="field">
        {t("Duration, such as 30m, 2h or 7d")}
        <input name="for" defaultValue="2h" required />
      </label>
      <label class="field">
        {t("Reason")}
        <input name="reason" />
      </label>
    </>
  ),
  targets: [
    {
      name: jobLabel(jobId(job)),
      requires: { to: "operate", namespace: job.namespace },
      perform: (form) =>
        send("POST", "/v1/silences", {
          namespace: job.namespace,
          job: job.name,
          for: field(form, "for"),
          reason: field(form, "reason"),
        }),
    },
  ],
});

export const unmute = ({ id, namespace, job, labels }: Silence): Action => ({
  verb: t("Unmute"),
  body: <p>{t("The silence ends for all jobs that it covers.")}</p>,
  targets: [
    {
      name: job ?? String(labels),
      requires: { to: "operate", namespace },
      perform: () => send("POST", `/v1/silences/${id}/expire`),
    },
  ],
});
