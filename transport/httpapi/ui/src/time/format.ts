import { language, t } from "../i18n/i18n";
import { clusterTime } from "./clock";
import { day, hour, minute, parseDuration, second, wallText } from "./wallclock";
import { zoneSuffix } from "./zone";

const locale = () => (language.value === "zh" ? "zh-Hans" : "en");
const formats = new Map<string, Intl.DateTimeFormat>();

/** Writes a date such as "2026-03-29" in the chosen language. */
export function dateText(date: string, options: Intl.DateTimeFormatOptions): string {
  const key = locale() + JSON.stringify(options);
  const format = formats.get(key) ?? new Intl.DateTimeFormat(locale(), { ...options, timeZone: "UTC" });
  formats.set(key, format);
  return format.format(Date.parse(date));
}

/** "Mar 29", or "2031-03-29" in another year. */
export function dayText(time: number, zone: string): string {
  const date = wallText(time, zone).slice(0, 10);
  const thisYear = date.startsWith(String(new Date(clusterTime()).getUTCFullYear()));
  return thisYear ? dateText(date, { month: "short", day: "numeric" }) : date;
}

/** "Mar 29 02:30:00". */
export const dayTimeText = (time: number, zone: string) => `${dayText(time, zone)} ${wallText(time, zone).slice(11, 19)}`;

/** "Mar 29 02:30:00", followed by "Berlin" if the page is in another zone. */
export const timeText = (time: number, zone: string) => `${dayTimeText(time, zone)} ${zoneSuffix(zone)}`.trim();

/** Milliseconds in their two largest units: "850ms", "4.2s", "3m 20s". */
export function durationText(duration: number): string {
  const length = Math.abs(duration);
  const of = (unit: number, above: number) => Math.floor((length % above) / unit);
  const d = (n: number) => t("{n}d", { n });
  const h = (n: number) => t("{n}h", { n });
  const m = (n: number) => t("{n}m", { n });
  const s = (n: number) => t("{n}s", { n });
  const pair = (large: string, n: number, small: (n: number) => string) => (n ? `${large} ${small(n)}` : large);
  if (length >= day) return pair(d(of(day, Infinity)), of(hour, day), h);
  if (length >= hour) return pair(h(of(hour, day)), of(minute, hour), m);
  if (length >= minute) return pair(m(of(minute, hour)), of(second, minute), s);
  if (length >= 10 * second) return s(of(second, minute));
  return length >= second ? s(of(100, minute) / 10) : t("{n}ms", { n: Math.round(length) });
}

/** A duration of the API that is a setting, and so is not rounded. */
export function settingText(text = ""): string {
  const length = parseDuration(text);
  const finest = length >= day ? hour : length >= hour ? minute : second;
  return length % finest === 0 ? durationText(length) : text;
}

/** "in 4m 10s" or "3s ago", in whole seconds. */
export function relativeText(time: number, now: number): string {
  const seconds = Math.round((time - now) / second);
  if (seconds === 0) return t("now");
  const duration = durationText(seconds * second);
  return seconds > 0 ? t("in {duration}", { duration }) : t("{duration} ago", { duration });
}
