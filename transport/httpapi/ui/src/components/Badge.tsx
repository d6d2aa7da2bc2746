import type { ComponentChildren } from "preact";
import { word } from "../i18n/i18n";
import { Icon } from "./Icon";
import { lookOf, outcomeOf } from "./states";

/** A state in colour, shape and words. Children take the place of its word. */
export function Badge({ state, children }: { state: string; children?: ComponentChildren }) {
  const { tone, icon } = lookOf(state);
  return (
    <span class={`badge ${tone}`} data-state={state}>
      <Icon name={icon} />
      {children ?? word(state)}
    </span>
  );
}

/** The reason why a time was skipped. A time that a restore has skipped may have run before the restore. */
export const reasonText = (reason: string) => (reason === "restored" ? `${word(reason)}, ${word("may_have_run")}` : word(reason));

/** The state of a due time, with the reason if it was skipped. */
export function Outcome({ state, reason }: { state: string; reason?: string }) {
  const outcome = outcomeOf(state, reason);
  if (!reason || !outcome.startsWith("skipped")) return <Badge state={outcome} />;
  return <Badge state={outcome}>{`${word("skipped")}: ${reasonText(reason)}`}</Badge>;
}
