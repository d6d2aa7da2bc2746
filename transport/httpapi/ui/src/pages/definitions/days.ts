// Converts the days of a calendar to lines as a job file has them, and back. The node validates the dates.

import type { DaySpan } from "../../api/schema";

/** A day or a range, followed by its name. A yearly one has no year. */
export function dayText({ from, to, name, yearly }: Partial<DaySpan>): string {
  const days = [from, to].filter(Boolean).map((day) => (yearly ? day?.slice(5) : day));
  return [days.join(".."), name].filter(Boolean).join(" ");
}

/** The year from which a job file's yearly days are repeated, as in package workdays. */
const yearlyFrom = 1972;

function parseDay(line: string): DaySpan {
  const [, from = "", to, name] = /^(\S+?)(?: ?\.\. ?(\S+))?(?:\s+(.*))?$/s.exec(line) ?? [];
  if (!/^\d\d-\d\d$/.test(from)) return { from, to, name };
  return { from: `${yearlyFrom}-${from}`, to: to && `${yearlyFrom + Number(to < from)}-${to}`, name, yearly: true };
}

/** Reads one day or range from each line. A line that shows one of the `known` spans stands for exactly that span. */
export function parseDays(text: string, known: Partial<DaySpan>[]): Partial<DaySpan>[] {
  const spans = new Map(known.map((span) => [dayText(span), span]));
  const lines = text.split("\n").map((line) => line.trim());
  return lines.filter(Boolean).map((line) => spans.get(line) ?? parseDay(line));
}
