import { day, fromWall, hour, minute, offsetAt, second, toWall } from "./wallclock";

export interface Tick {
  time: number;
  /** The largest unit that begins here, which is what its label should name. */
  unit: "month" | "day" | "minute" | "second" | "fraction";
}

const steps = [
  ...[100, 200, 500],
  ...[1, 2, 5, 10, 15, 30].map((n) => n * second),
  ...[1, 2, 5, 10, 15, 30].map((n) => n * minute),
  ...[1, 2, 3, 6, 12].map((n) => n * hour),
  ...[1, 2, 7, 14].map((n) => n * day),
];

/** About `most` round times of a zone's clocks from one time to another. */
export function ticksOf(from: number, to: number, zone: string, most: number): Tick[] {
  const wanted = (to - from) / Math.max(most, 1);
  const step = steps.find((candidate) => candidate >= wanted);
  const ticks = step === undefined ? months(from, to, zone, Math.ceil(wanted / (31 * day))) : multiples(from, to, zone, step);
  return ticks.filter(({ time }) => time >= from && time <= to);
}

function multiples(from: number, to: number, zone: string, step: number): Tick[] {
  const times = new Set<number>();
  // Each offset of the range has round times of its own: so an hour that the clock repeats is marked twice.
  for (const offset of new Set([from, (from + to) / 2, to].map((time) => offsetAt(time, zone)))) {
    for (let time = Math.ceil((from + offset) / step) * step - offset; time <= to; time += step) {
      if (offsetAt(time, zone) === offset) times.add(time);
    }
  }
  const unit = step < second ? "fraction" : step < minute ? "second" : "minute";
  return [...times].sort((a, b) => a - b).map((time) => ({ time, unit: toWall(time, zone) % day === 0 ? "day" : unit }));
}

function months(from: number, to: number, zone: string, step: number): Tick[] {
  const year = new Date(from).getUTCFullYear();
  const ticks: Tick[] = [];
  for (let month = 0; Date.UTC(year, month) <= to + day; month += step) {
    ticks.push({ time: fromWall(Date.UTC(year, month), zone), unit: "month" });
  }
  return ticks;
}
