import type { ComponentChildren } from "preact";
import { word } from "../i18n/i18n";
import { Icon } from "./Icon";
import { lookOf } from "./states";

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

/** The state of a due time, with the reason if it was skipped. */
export function Outcome({ state, reason }: { state: string; reason?: string }) {
  if (state !== "skipped" || !reason) return <Badge state={state || "undecided"} />;
  return reason === "missed" ? <Badge state="missed" /> : <Badge state="skipped">{`${word(state)}: ${word(reason)}`}</Badge>;
}
