// Sentences of the API. They are English, and have their times in UTC.

import type { Cause } from "../api/schema";
import { language, t, word } from "../i18n/i18n";
import { timeText } from "../time/format";
import { zoneFor } from "../time/zone";
import type { JobId } from "../urls";
import { shortRun } from "./Links";
import { None } from "./Time";

/** A time with its repetition in another zone, unless it is the value of a command's flag. */
const times = /(?<!--\w+ )(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)(?: \([\d: -]+ [A-Z][\w/+-]*\))?/g;

export const runIds = /\b(0[0-9A-Z]{25})\b/g;

/** Puts the times of a sentence into the chosen zone. */
export function localised(text: string, job?: JobId): string {
  return text.replace(times, (whole, time: string) => (Date.parse(time) > 0 ? timeText(Date.parse(time), zoneFor(job)) : whole));
}

/** The text of a cause. In Chinese its kind stands before it. */
export function causeText(cause: Cause, job?: JobId): string {
  return (language.value === "zh" ? `${word(cause.kind)}：` : "") + localised(cause.text, job).replace(runIds, shortRun);
}

/** A sentence that may be cut off in its cell, and so is whole in its tooltip. */
export function Words({ text, cause, job }: { text?: string; cause?: Cause; job?: JobId }) {
  const shown = cause ? causeText(cause, job) : localised(text ?? "", job);
  return shown ? <span title={shown}>{shown}</span> : <None />;
}

interface Outcome {
  failure?: Cause;
  cause?: Cause;
  started_at?: string | null;
  reason?: string;
}

/** Why a run failed, was skipped or waits. The cause of one that has started is why it was late, and says so. */
export function OutcomeCause({ of: { failure, cause, started_at: started, reason }, job }: { of: Outcome; job: JobId }) {
  if (!failure && cause && started) return <Words text={t("started late: {why}", { why: causeText(cause, job) })} job={job} />;
  return <Words cause={failure ?? cause} text={reason} job={job} />;
}
