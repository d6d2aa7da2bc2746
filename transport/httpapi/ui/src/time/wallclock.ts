// Times are milliseconds since 1970. A wall time is what the clocks of a zone show, counted as if that were UTC.

export const second = 1000;
export const minute = 60 * second;
export const hour = 60 * minute;
export const day = 24 * hour;

const formats = new Map<string, Intl.DateTimeFormat | null>();

function formatOf(zone: string): Intl.DateTimeFormat | null {
  if (!formats.has(zone)) {
    try {
      formats.set(zone, new Intl.DateTimeFormat("en-US", { timeZone: zone, timeZoneName: "longOffset" }));
    } catch {
      formats.set(zone, null);
    }
  }
  return formats.get(zone) ?? null;
}

/** The zone, or UTC if this browser does not know it. */
export const knownZone = (zone: string) => (formatOf(zone) ? zone : "UTC");

/** How far the clocks of a zone are ahead of UTC at a time. */
export function offsetAt(time: number, zone: string): number {
  if (zone === "UTC") return 0;
  const [, sign, hours = 0, minutes = 0] = /GMT([+\-−])(\d\d):(\d\d)/.exec(formatOf(zone)?.format(time) ?? "") ?? [];
  return (sign === "+" || !sign ? 1 : -1) * (Number(hours) * hour + Number(minutes) * minute);
}

export const toWall = (time: number, zone: string) => time + offsetAt(time, zone);

/** The first time at which a zone shows a wall time. One that the clock skips is moved on by the gap. */
export function fromWall(wall: number, zone: string): number {
  const [before, after] = [wall - offsetAt(wall - day, zone), wall - offsetAt(wall + day, zone)];
  return toWall(before, zone) !== wall && toWall(after, zone) === wall ? after : before;
}

/** A wall time as 2026-03-29T02:30:00.000. */
export const wallText = (time: number, zone: string) => new Date(toWall(time, zone)).toISOString().slice(0, -1);

/** A time in RFC 3339 and UTC, as links and the API have it. */
export const utcText = (time: number) => new Date(Math.round(time)).toISOString().replace(".000", "");

/** The offset of a zone as +02:00. */
export function offsetText(time: number, zone: string): string {
  const offset = offsetAt(time, zone);
  return (offset < 0 ? "-" : "+") + new Date(Math.abs(offset)).toISOString().slice(11, 16);
}

/** What is written beside a time: "New York" of America/New_York. */
export const zoneLabel = (zone: string) =>
  /^Etc\/GMT[+-]/.test(zone) ? zone : zone.slice(zone.lastIndexOf("/") + 1).replaceAll("_", " ");

const units: Record<string, number> = { ns: 1e-6, us: 1e-3, µs: 1e-3, ms: 1, s: second, m: minute, h: hour, d: day, w: 7 * day };

/** Reads a duration of the API, such as "1m30s" or "-24h". NaN if it is none. */
export function parseDuration(text: string): number {
  const part = /(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h|d|w)/g;
  if (!/^[ +-]?\d/.test(text) || text.replace(/^[ +-]/, "").replace(part, "") !== "") return NaN;
  let sum = 0;
  for (const [, amount, unit = ""] of text.matchAll(part)) sum += Number(amount) * (units[unit] ?? NaN);
  return text.startsWith("-") ? -sum : sum;
}

/** The times that the API can hold. */
const [earliest, latest] = [Date.UTC(1971, 0), Date.UTC(2200, 0)];

/** Reads a time of an address: RFC 3339, "now", or a duration from now. NaN if it is none. */
export function parseTime(text: string, now: number): number {
  const time = /^\d{4}-\d\d-\d\dT/.test(text) ? Date.parse(text) : now + (text === "now" ? 0 : parseDuration(text));
  return time >= earliest && time <= latest ? time : NaN;
}
