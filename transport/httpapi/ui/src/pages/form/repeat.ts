// Converts between the simple choices of the form and cron expressions.

import type { Schedule } from "./types";

export type Repeat = "daily" | "weekly" | "monthly" | "interval" | "cron" | "at";

export const weekdays = ["MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"];

/** A time of day as HH:MM, the days of a weekly schedule, and the day of a monthly one. */
export interface Parts {
  time: string;
  days: string[];
  day: string;
}

const simple = /^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;

/** The simplest choice that can show a schedule, and the values of its fields. */
export function parseSchedule({ cron = "", every, at }: Schedule): Parts & { repeat: Repeat } {
  const [matched, minute = "0", hour = "9", day = "*", days = "*"] = simple.exec(cron) ?? [];
  const parts = {
    time: `${hour.padStart(2, "0")}:${minute.padStart(2, "0")}`,
    days: days === "*" ? weekdays.slice(0, 5) : days.split(","),
    day: day === "*" ? "1" : day,
  };
  if (every || at) return { ...parts, repeat: every ? "interval" : "at" };
  if (!matched || (day !== "*" && days !== "*")) return { ...parts, repeat: "cron" };
  return { ...parts, repeat: days !== "*" ? "weekly" : day !== "*" ? "monthly" : "daily" };
}

/** The cron expression for a choice. It is empty while a field that the choice needs is empty. */
export function cronOf(repeat: Repeat, { time, days, day }: Parts): string {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  const ofMonth = repeat === "monthly" ? day : "*";
  const ofWeek = repeat === "weekly" ? weekdays.filter((name) => days.includes(name)).join() : "*";
  return time && ofMonth && ofWeek ? `${minute} ${hour} ${ofMonth} * ${ofWeek}` : "";
}
