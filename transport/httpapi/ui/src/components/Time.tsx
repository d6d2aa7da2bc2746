import { now } from "../time/clock";
import { dayTimeText, durationText, relativeText, timeText } from "../time/format";
import { offsetText, utcText, wallText } from "../time/wallclock";
import { zoneFor, zoneSuffix } from "../time/zone";
import type { JobId } from "../urls";

/** A time of the API, or in milliseconds. Zero and the like mean that there is none. */
export type When = string | number | null | undefined;

export const millis = (at: When) => (typeof at === "string" ? Date.parse(at) : at) || 0;

export const None = () => <span class="muted">–</span>;

/** A time in the chosen zone, which is named if it is not the zone of the page. `zone` is the job's where there is no job yet. */
export function Time({ at, job, zone: own }: { at: When; job?: JobId; zone?: string }) {
  const time = millis(at);
  if (!time) return <None />;
  const zone = zoneFor(job, own);
  return (
    <time dateTime={utcText(time)} title={wallText(time, zone) + offsetText(time, zone)}>
      {dayTimeText(time, zone)}
      {zoneSuffix(zone) && <small> {zoneSuffix(zone)}</small>}
    </time>
  );
}

/** How long ago, or a countdown. */
export function Relative({ at, job }: { at: When; job?: JobId }) {
  const time = millis(at);
  if (!time) return <None />;
  return (
    <span class="ticking" title={timeText(time, zoneFor(job))}>
      {relativeText(time, now.value)}
    </span>
  );
}

/** How long something took, or has been going on. */
export function Elapsed({ from, to }: { from: When; to?: When }) {
  if (!from) return <None />;
  if (to) return <>{durationText(millis(to) - millis(from))}</>;
  return <span class="ticking">{durationText(Math.max(1, Math.round((now.value - millis(from)) / 1000)) * 1000)}</span>;
}
