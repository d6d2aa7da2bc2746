import { useState } from "preact/hooks";

export interface Selection<T> {
  rows: T[];
  has: (row: T) => boolean;
  set: (rows: readonly T[], selected: boolean) => void;
  clear: () => void;
}

/** An address without what only moves its window: equal for all answers of one list. */
const listOf = (address = "") => address.replace(/[?&](offset|per_page)=\d+/g, "");

/**
 * The rows of an answer that are ticked, as it has them now. Nothing is done to rows that the list no longer has: ticks
 * go with their row, and when the answer is to another filter. Only in a window of a longer list do they stay with rows
 * that have been scrolled out.
 */
export function useSelection<T>(
  { data, of }: { data?: { items: T[]; total?: number }; of?: string },
  keyOf: (row: T) => string,
): Selection<T> {
  const [state] = useState({ list: "", ticked: new Map<string, T>() });
  const [, render] = useState(0);
  const { items = [], total = 0 } = data ?? {};
  const before = state.list === listOf(of) ? state.ticked : new Map<string, T>();
  const ticked = new Map(total > items.length ? before : []);
  for (const row of before.size > 0 ? items : []) if (before.has(keyOf(row))) ticked.set(keyOf(row), row);
  Object.assign(state, { list: listOf(of), ticked });
  const change = (how: (rows: Map<string, T>) => void) => {
    how(state.ticked);
    render((n) => n + 1);
  };
  return {
    rows: [...ticked.values()],
    has: (row) => ticked.has(keyOf(row)),
    set: (rows, selected) =>
      change((all) => rows.forEach((row) => (selected ? all.set(keyOf(row), row) : all.delete(keyOf(row))))),
    clear: () => change((all) => all.clear()),
  };
}
