// Keys. A view takes part by its markup: `data-row` on what j and k move through, `data-key` on what a key presses.

import { signal } from "@preact/signals";
import { navigate } from "../router";
import { linkOf, sections } from "./sections";

export const overlay = signal<"palette" | "help" | null>(null);

const sequenceWithin = 1500;
let goPressedAt = -Infinity;

function isTyping(event: KeyboardEvent): boolean {
  const target = event.composedPath()[0];
  return (
    target instanceof HTMLElement && (target.isContentEditable || target.matches("input:not([type=checkbox]), textarea, select"))
  );
}

const currentRow = () => document.activeElement?.closest<HTMLElement>("[data-row]");

function moveRow(by: number): void {
  const rows = [...document.querySelectorAll<HTMLElement>("main [data-row]")];
  const current = currentRow();
  const inSight = (row: HTMLElement) => {
    const { left, top, height } = row.getBoundingClientRect();
    return row.contains(document.elementFromPoint(Math.max(left, 0) + 20, top + height / 2));
  };
  const row = current ? rows[rows.indexOf(current) + by] : (rows.find(inSight) ?? rows[0]);
  const target = row?.querySelector<HTMLElement>("a") ?? row?.querySelector<HTMLElement>("button") ?? row;
  target?.focus({ preventScroll: true });
  row?.scrollIntoView({ block: "nearest" });
}

/** Presses what has the key: in the row that has the focus, or else outside of all rows. */
function press(key: string): boolean {
  const all = [...document.querySelectorAll<HTMLElement>("main [data-key]")].filter((element) => element.dataset.key === key);
  const target = all.find((element) => currentRow()?.contains(element)) ?? all.find((element) => !element.closest("[data-row]"));
  if (target instanceof HTMLInputElement && target.type !== "checkbox") target.select();
  else target?.click();
  return target !== undefined;
}

/** Reports whether the key had a meaning. */
function handle(key: string, at: number): boolean {
  const section = at - goPressedAt < sequenceWithin ? sections.find((candidate) => candidate.key === key) : undefined;
  goPressedAt = key === "g" ? at : -Infinity;
  if (section) navigate(linkOf(section));
  else if (key === "j" || key === "k") moveRow(key === "j" ? 1 : -1);
  else if (key === "?") overlay.value = "help";
  else if (press(key === "=" ? "+" : key)) return true;
  else if (key === "/") overlay.value = "palette";
  else return false;
  return true;
}

export function startShortcuts(): void {
  addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.isComposing || document.querySelector("dialog[open]")) return;
    if ((event.ctrlKey || event.metaKey) && event.key === "k") {
      overlay.value = "palette";
      event.preventDefault();
    } else if (event.key === "Escape" && event.target instanceof HTMLInputElement) {
      document.querySelector("main")?.focus();
    } else if (!event.ctrlKey && !event.metaKey && !event.altKey && !isTyping(event) && handle(event.key, event.timeStamp)) {
      event.preventDefault();
    }
  });
}
