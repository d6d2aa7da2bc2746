// Reduces a change of an attribute to the parts that differ.

import type { SpecChange } from "../api/schema";
import { dayText } from "../pages/definitions/days";

interface Difference {
  /** `items` means that a list has lost the items in `old` and gained those in `now`. */
  kind: "set" | "unset" | "changed" | "secret" | "items";
  path: string;
  old: string;
  now: string;
}

/** A string has quotes only if its ends would otherwise be invisible. */
function valueText(value: unknown): string {
  if (value === undefined) return "";
  return typeof value === "string" && /^\S(.*\S)?\n?$/s.test(value) ? value : JSON.stringify(value);
}

/** Replaces the lines with which both texts begin or end by an ellipsis. */
function differingLines(old: string, now: string): { old: string; now: string } {
  const [a, b] = [old.split("\n"), now.split("\n")];
  const shorter = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shorter - 1 && a[head] === b[head]) head++;
  while (head + tail < shorter - 1 && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  const middle = (lines: string[]) =>
    [head > 0 ? ["…"] : [], lines.slice(head, lines.length - tail), lines.slice(lines.length - tail).join("") ? ["…"] : []]
      .flat()
      .join("\n");
  return { old: middle(a), now: middle(b) };
}

export function difference({ path, old, new: now }: SpecChange): Difference {
  const [, days] = /^(.*\b(?:holidays|workdays)) [\d-]+\+*$/.exec(path) ?? [];
  if (days) {
    const text = (span: unknown) => (span ? dayText(span) : "");
    return { kind: "items", path: days, old: text(old), now: text(now) };
  }
  if (old === undefined || now === undefined) {
    return { kind: now === undefined ? "unset" : "set", path, old: valueText(old), now: valueText(now) };
  }
  if (old === now) return { kind: "secret", path, old: "", now: "" };
  // The order of arguments matters, so they are shown whole.
  if (Array.isArray(old) && Array.isArray(now) && !path.endsWith("args")) {
    const only = (list: unknown[], other: unknown[]) => {
      const others = new Set(other.map(valueText));
      return list.map(valueText).filter((item) => !others.has(item));
    };
    const [lost, gained] = [only(old, now), only(now, old)];
    if (lost.length + gained.length > 0) return { kind: "items", path, old: lost.join(", "), now: gained.join(", ") };
  }
  return { kind: "changed", path, ...differingLines(valueText(old), valueText(now)) };
}
