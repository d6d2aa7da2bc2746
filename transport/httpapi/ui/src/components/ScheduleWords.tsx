import type { Job } from "../api/schema";
import { t } from "../i18n/i18n";
import { settingText } from "../time/format";
import { jobId } from "../urls";
import { localised } from "./Words";

/** A trigger of the API, which is its kind and then its path or delay, in words. */
export function triggerText(trigger: string): string {
  if (trigger.startsWith("path ")) return t("when {path} changes", { path: trigger.slice("path ".length) });
  if (trigger.startsWith("repeat "))
    return t("{duration} after each run", { duration: settingText(trigger.slice("repeat ".length)) });
  return trigger === "boot" ? t("at boot") : trigger === "call" ? t("when called") : trigger;
}

/** Splits the API's text for a schedule into its times, and a suffix that shows its parameters. */
function splitParams(text: string): [times: string, params: string] {
  const [, times = text, params] = /^(.*?) with ([^\s=]+=.*)$/s.exec(text) ?? [];
  return [times, params ? ` [${params}]` : ""];
}

type Starts = Pick<Job, "schedules" | "schedule_words" | "after" | "triggers">;

/** What starts a job. Cron expressions are in words if the job was read with the parameter `lang`. */
function scheduleText({ schedules, schedule_words: words, after = [], triggers = [] }: Starts): string {
  const every = (_: string, period: string) => t("every {duration}", { duration: settingText(period) });
  const own = schedules
    .map(splitParams)
    .map(([times, params], i) => (words?.[i] || times.replace(/^every (\S+)/, every)) + params);
  return [...own, ...triggers.map(triggerText), ...after.map((job) => t("after {job}", { job }))].join(" · ") || t("manual");
}

/** The same as an element. Its tooltip adds the expressions as they are written. */
export function ScheduleWords({ job }: { job: Job }) {
  const text = localised(scheduleText(job), jobId(job));
  return <span title={[text, ...job.schedules].join("\n")}>{text}</span>;
}
