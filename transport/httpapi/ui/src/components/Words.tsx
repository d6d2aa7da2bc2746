// Sentences and causes from the API. Their times are in UTC, and are shown in the chosen zone.

import type { Cause, TaskFailure } from "../api/schema";
import { chineseData, t, word } from "../i18n/i18n";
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

/** The name of the author of a change, with the API's mark for an unverified name in the chosen language. */
export const actorText = (name = "") => name.replace(/\(unverified\)$/, t("(unverified)"));

/** Who or what has started a run. The job's own schedule and its repeat trigger are named by the trigger. */
export function starterText({ started_by: by = "", trigger }: { started_by?: string; trigger: string }): string {
  const [, kind, name = ""] = /^(job|node) (\S+)$/.exec(by) ?? [];
  if (kind) return kind === "job" ? t("job {job}", { job: name }) : t("node {node}", { node: name });
  return actorText(by) || word(trigger);
}

/** The sentence for a cause in the chosen language, with its times and run IDs as the API writes them. */
export const causeSentence = (cause: Cause) => chineseData()?.describeCause(cause, word) ?? cause.text;

const shortened = (text: string, job?: JobId) => localised(text, job).replace(runIds, shortRun);

/** The sentence for a cause, with times in the chosen zone and short run IDs. */
export const causeText = (cause: Cause, job?: JobId) => shortened(causeSentence(cause), job);

/**
 * A sentence that may be cut off in its cell, so its tooltip repeats it in full. If the sentence is the translation of a
 * cause or of `original`, the tooltip adds the English text, which can have more details.
 * `frame` puts the sentence into a longer one.
 */
export function Words({
  text,
  cause,
  original = cause?.text,
  job,
  frame,
}: {
  text?: string;
  cause?: Cause;
  original?: string;
  job?: JobId;
  frame?: (text: string) => string;
}) {
  const sentence = cause ? causeText(cause, job) : localised(text ?? "", job);
  const shown = frame?.(sentence) ?? sentence;
  const english = cause ? shortened(original ?? "", job) : localised(original ?? "", job);
  return shown ? <span title={shown.includes(english) ? shown : `${shown}\n${english}`}>{shown}</span> : <None />;
}

export const startedLate = (why: string) => t("started late: {why}", { why });

interface Outcome {
  failure?: Cause;
  cause?: Cause;
  started_at?: string | null;
  reason?: string;
  error_line?: string;
  tasks_total?: number;
  other_failures?: TaskFailure[];
  omitted_failures?: number;
}

/** A line of a task's output, which is never translated. Its tooltip adds the cause of the failure. */
function ErrorLine({ of: { failure, error_line: line, tasks_total: tasks = 0 }, job }: { of: Outcome; job: JobId }) {
  return (
    <span title={[line, failure && causeText(failure, job)].filter(Boolean).join("\n")}>
      {tasks > 1 && failure?.task && <span class="muted">{failure.task}: </span>}
      <span class="error-line">{line}</span>
    </span>
  );
}

/** Why a run failed, was skipped or waits. The cause of one that has started is why it was late, and says so. */
export function OutcomeCause({ of, job }: { of: Outcome; job: JobId }) {
  const { failure, cause, started_at: started, reason, other_failures: others } = of;
  if (others) {
    return (
      <>
        <span class="tag">{t("{n} failed tasks", { n: 1 + others.length + (of.omitted_failures ?? 0) })}</span>{" "}
        {[{ failure, error_line: of.error_line }, ...others].map((one, i) => (
          <span key={i}>
            {i > 0 && "; "}
            <OutcomeCause of={{ ...one, tasks_total: of.tasks_total }} job={job} />
          </span>
        ))}
      </>
    );
  }
  if (of.error_line && failure?.kind === "exit") return <ErrorLine of={of} job={job} />;
  if (!failure && cause && started) return <Words cause={cause} job={job} frame={startedLate} />;
  return <Words cause={failure ?? cause} text={reason} job={job} />;
}

/** The failed tasks of a run that its own failure does not name, each in a paragraph. */
export function OtherFailures({
  of: { other_failures: others = [], omitted_failures: omitted },
  job,
}: {
  of: Outcome;
  job: JobId;
}) {
  return (
    <>
      {others.map(({ failure, error_line: line }) => (
        <p key={failure?.task}>
          <Words cause={failure} job={job} /> {line && <code class="error-line">{line}</code>}
        </p>
      ))}
      {omitted && <p>{t("and {n} more", { n: omitted })}</p>}
    </>
  );
}
