// The hours, days or weeks of a trend: their places, their texts and their links.

import type { Trend, TrendDay } from "../../api/schema";
import { millis } from "../../components/Time";
import { count, t, word } from "../../i18n/i18n";
import { dayText, durationText } from "../../time/format";
import { day, hour, knownZone, wallText } from "../../time/wallclock";
import { url } from "../../urls";
import { lengthOf } from "./Change";

export const results = ["succeeded", "failed", "cancelled"] as const;

/** The position of a time on the axis of a trend, in percent. */
export const placeOf = ({ from, to }: Trend, time: number) => ((time - millis(from)) / (millis(to) - millis(from))) * 100;

export function periodText(trend: Trend, period: TrendDay): string {
  const [from, to, zone] = [millis(period.from), millis(period.to), knownZone(trend.timezone)];
  if (to - from <= hour) return `${dayText(from, zone)} ${wallText(from, zone).slice(11, 16)}`;
  return to - from < 2 * day ? dayText(from, zone) : `${dayText(from, zone)} – ${dayText(to - 1, zone)}`;
}

/** The list of the job's runs that a period counts. A trend counts only the runs that have ended. */
export function runsPage({ job }: Trend, { from, to }: TrendDay): string {
  return url("/ui/runs", { job: job.name, ns: job.namespace, from, to, state: results.join(",") });
}

/** The number of rows of runsPage. A task's own count can be lower, because it omits the runs that skipped it. */
export const runsIn = (trend: Trend, period: TrendDay) => trend.days.find(({ from }) => from === period.from)?.runs ?? 0;

/** All that a chart shows of a period, in words. */
export function summaryOf(trend: Trend, period: TrendDay): string {
  const { median, longest } = period;
  return [
    periodText(trend, period),
    t("{n} run|{n} runs", { n: runsIn(trend, period) }),
    ...results.map((result) => period[result] > 0 && `${count(period[result])} ${word(result)}`),
    median && t("median {duration}", { duration: durationText(lengthOf(median)) }),
    longest && t("longest {duration}", { duration: durationText(lengthOf(longest)) }),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** The duration at the top of a chart. An outlier is cut off, so that it does not flatten the medians. */
export function ceilingOf(periods: TrendDay[]): number {
  const highest = (key: "median" | "longest") => Math.max(0, ...periods.map((period) => lengthOf(period[key])));
  return Math.min(highest("longest"), 2 * highest("median") || Infinity) || 1;
}
