import { day, parseTime, second } from "../../time/wallclock";

/** A stretch of time in milliseconds, without its end. */
export interface Span {
  from: number;
  to: number;
}

/** A second, and the most that the API foresees. */
const [shortest, longest] = [second, 400 * day];

/** The span that an address names; undefined if it names none that can be shown. */
export function parseSpan(from: string, to: string, now: number): Span | undefined {
  const span = { from: parseTime(from, now), to: parseTime(to, now) };
  const length = span.to - span.from;
  return length >= shortest - 1 && length <= longest + 1 ? span : undefined;
}

/** Scales a span so that the time at a share of its width, from 0 to 1, stays where it is. */
export function zoomed({ from, to }: Span, factor: number, share: number): Span {
  const length = Math.round(Math.min(Math.max((to - from) * factor, shortest), longest));
  const begin = Math.round(from + (to - from - length) * share);
  return { from: begin, to: begin + length };
}

/** Moves a span by a share of its width. */
export function moved({ from, to }: Span, share: number): Span {
  const by = Math.round((to - from) * share);
  return { from: from + by, to: to + by };
}

export const shareOf = (time: number, { from, to }: Span) => (time - from) / (to - from);
