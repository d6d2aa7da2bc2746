import { useQuery } from "../api/query";
import type { CronTimes, Job } from "../api/schema";
import { language, t } from "../i18n/i18n";
import { settingText } from "../time/format";
import { hour, zoneLabel } from "../time/wallclock";
import { jobId, url } from "../urls";
import { Words } from "./Words";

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

/** What starts a job, with cron expressions as they are written. */
export function scheduleText({ schedules, after = [], triggers = [] }: Pick<Job, "schedules" | "after" | "triggers">): string {
  const every = (_: string, period: string) => t("every {duration}", { duration: settingText(period) });
  const own = schedules.map(splitParams).map(([times, params]) => times.replace(/^every (\S+)/, every) + params);
  return [...own, ...triggers.map(triggerText), ...after.map((job) => t("after {job}", { job }))].join(" · ") || t("manual");
}

/** The same, with a single cron expression put into words by the node. */
export function ScheduleWords({ job }: { job: Job }) {
  const [only = "", second] = job.schedules;
  const [times, params] = splitParams(only);
  const triggers = only ? [] : job.triggers; // a job that only repeats is also due at a time
  const [, expr, zone = "UTC"] = /^(?!every |at )(.+?)(?: ([A-Z][A-Za-z]+\/[A-Z]\S+|UTC))?$/.exec(times) ?? [];
  const address = expr && !second ? url("/v1/cron", { expr, n: 1, lang: language.value }) : null;
  const words = useQuery<CronTimes>(address, { every: hour }).data?.words;
  return (
    <Words
      text={words ? `${words} (${zoneLabel(zone)})${params}` : scheduleText({ schedules: job.schedules, triggers })}
      job={jobId(job)}
    />
  );
}
