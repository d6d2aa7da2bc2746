// How a duration has changed. The server decides what counts as a slowdown.

import type { DurationChange } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { None } from "../../components/Time";
import { t } from "../../i18n/i18n";
import { durationText } from "../../time/format";
import { parseDuration } from "../../time/wallclock";

/** A duration of the API in milliseconds, or 0 if it is omitted. */
export const lengthOf = (duration = "") => parseDuration(duration) || 0;

export const Length = ({ of }: { of?: string }) => (of ? <>{durationText(lengthOf(of))}</> : <None />);

export function Change({ of }: { of?: DurationChange }) {
  if (!of?.before) return <None />;
  const percent = Math.round((lengthOf(of.usual) / lengthOf(of.before) - 1) * 100);
  const share = `${percent < 0 ? "−" : "+"}${Math.abs(percent)}%`;
  if (!of.slowdown) return <span class="muted">{share}</span>;
  return (
    <Badge state="slow">
      {t("{duration} slower", { duration: durationText(lengthOf(of.slowdown)) })} <span class="trend-share">({share})</span>
    </Badge>
  );
}

/** The rule in words, for the foot of a list. */
export function ChangeNote() {
  return (
    <small class="muted">
      {t(
        "The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.",
      )}
    </small>
  );
}
