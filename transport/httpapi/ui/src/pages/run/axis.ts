/** The period in which an attempt ran, in milliseconds. */
export interface Period {
  from: number;
  to: number;
}

/**
 * Returns a function that maps a time to its distance from the first start. The `retries` longest periods without any attempt
 * are left out, because those are the waits before the retries, and would leave no room for the attempts.
 */
export function axisOf(periods: Period[], retries: number): (time: number) => number {
  const sorted = periods.toSorted((a, b) => a.from - b.from);
  const start = sorted[0]?.from ?? 0;
  const gaps: Period[] = [];
  let end = start;
  for (const { from, to } of sorted) {
    if (from > end) gaps.push({ from: end, to: from });
    end = Math.max(end, to);
  }
  const waits = gaps.sort((a, b) => b.to - b.from - (a.to - a.from)).slice(0, retries);
  return (time) => waits.reduce((offset, { from, to }) => offset - Math.max(Math.min(time, to) - from, 0), time - start);
}
