import type { ComponentChildren } from "preact";
import { ApiError, send } from "../api/client";
import type { Right } from "../api/identity";
import { readAll } from "../api/readAll";
import type { CreateSilence, Silence } from "../api/schema";
import { Notice } from "../components/Page";
import { millis } from "../components/Time";
import { t } from "../i18n/i18n";
import { clusterTime } from "../time/clock";
import { timeText } from "../time/format";
import { parseDuration } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import { jobLabel, url } from "../urls";
import { field, type Action } from "./ActionDialog";
import { durationField } from "./durationField";
import { Check, Field } from "./fields";
import { Preview } from "./Preview";

/** What a silence covers: a job, the jobs with some labels, or a node. */
export type Scope = Pick<CreateSilence, "namespace" | "job" | "labels" | "node">;

/** The most silences that a cluster stores. */
const maxSilences = 5000;

export const silenceSubject = ({ namespace = "", job, labels = [], node }: Scope) =>
  node ? t("node {node}", { node }) : jobLabel(`${namespace}/${job ?? labels.join(", ")}`);

const rightFor = ({ namespace, node }: Scope): Right => (node ? { to: "administer" } : { to: "operate", namespace });

/** Equal for two scopes if a silence of one replaces a silence of the other. */
const scopeKey = ({ namespace = "", job = "", labels = [], node = "" }: Scope) =>
  JSON.stringify(node ? [node] : [namespace, job, ...new Set(labels.toSorted())]).normalize();

/** Returns the end of the silence in a form, and the silence that it would replace, if that one ends later. */
async function planSilence(form: FormData, scope: Scope) {
  const lasts = durationField(form, "for", "2h") ?? "0";
  const ends = clusterTime() + parseDuration(lasts);
  const { items } = await readAll<Silence>(url("/v1/silences", { namespace: scope.namespace || "*" }), maxSilences);
  return { lasts, ends, longer: items.find((other) => scopeKey(other) === scopeKey(scope) && millis(other.ends_at) > ends) };
}

function longerText({ ends_at: ends, by, reason }: Silence): string {
  const text = t("There is already a longer silence, until {time}", { time: timeText(millis(ends), zoneFor()) });
  return [text, by, reason].filter(Boolean).join(" · ");
}

/** Creates a silence. It replaces a longer one only if the person has confirmed that. `fields` ask for the scope. */
export function createSilence(name: string, requires: Right, scopeOf: (form: FormData) => Scope, fields: ComponentChildren) {
  const preview = async (form: FormData) => {
    const { ends, longer } = await planSilence(form, scopeOf(form));
    return (
      <>
        <p>{t("Silenced until {time}", { time: timeText(ends, zoneFor()) })}</p>
        {longer && <Notice tone="warn">{longerText(longer)}</Notice>}
        {longer && <Check key={longer.id} name="replace" value={longer.id} label={t("Replace the longer silence")} />}
      </>
    );
  };
  const perform = async (form: FormData) => {
    const scope = scopeOf(form);
    const { lasts, longer } = await planSilence(form, scope);
    if (longer && field(form, "replace") !== longer.id) {
      throw new ApiError(t("This would shorten an existing silence. Confirm that, or choose a longer duration."));
    }
    await send("POST", "/v1/silences", { ...scope, for: lasts, reason: field(form, "reason") });
  };
  const body = (
    <>
      {fields}
      <Field name="for" label={t("Duration, such as 30m, 2h or 7d")} defaultValue="2h" required />
      <Field name="reason" label={t("Reason")} />
      <Preview dryRun={preview} />
    </>
  );
  return { body, targets: [{ name, requires, perform }] };
}

export const expireSilence = (silence: Silence): Action => ({
  verb: t("Expire silence"),
  body: <p>{t("The silence ends now. Problems that remain are reported.")}</p>,
  targets: [
    {
      name: silenceSubject(silence),
      requires: rightFor(silence),
      perform: () => send("POST", `/v1/silences/${silence.id}/expire`),
    },
  ],
});

/** Silences a job or a node, or expires the silence that covers it. */
export function silenceAction(scope: Scope, current?: Silence): Action {
  if (current) return expireSilence(current);
  const effect = <p>{t("A silence holds back alerts for everyone. A problem that remains when it ends is reported then.")}</p>;
  return { verb: t("Silence"), ...createSilence(silenceSubject(scope), rightFor(scope), () => scope, effect) };
}
