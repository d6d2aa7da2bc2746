import { send } from "../api/client";
import type { Job, Silence } from "../api/schema";
import { t } from "../i18n/i18n";
import { jobId, jobLabel } from "../urls";
import { field, type Action } from "./ActionDialog";
import { Field } from "./fields";

export const SilenceFields = () => (
  <>
    <Field name="for" label={t("Duration, such as 30m, 2h or 7d")} defaultValue="2h" required />
    <Field name="reason" label={t("Reason")} />
  </>
);

/** The values of SilenceFields. */
export const silenceValues = (form: FormData) => ({ for: field(form, "for").trim(), reason: field(form, "reason") });

export const silenceSubject = ({ namespace = "", job, labels = [], node }: Silence) =>
  node ? t("node {node}", { node }) : jobLabel(`${namespace}/${job ?? labels.join(", ")}`);

export const mute = (job: Job): Action => ({
  verb: t("Mute"),
  body: (
    <>
      <p>{t("A silence holds back alerts for everyone. A problem that remains when it ends is reported then.")}</p>
      <SilenceFields />
    </>
  ),
  targets: [
    {
      name: jobLabel(jobId(job)),
      requires: { to: "operate", namespace: job.namespace },
      perform: (form) => send("POST", "/v1/silences", { namespace: job.namespace, job: job.name, ...silenceValues(form) }),
    },
  ],
});

export const unmute = (silence: Silence): Action => ({
  verb: t("Unmute"),
  body: <p>{t("The silence ends now. Problems that remain are reported.")}</p>,
  targets: [
    {
      name: silenceSubject(silence),
      requires: silence.node ? { to: "administer" } : { to: "operate", namespace: silence.namespace },
      perform: () => send("POST", `/v1/silences/${silence.id}/expire`),
    },
  ],
});
