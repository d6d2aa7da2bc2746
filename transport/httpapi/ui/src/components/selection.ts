import { useState } from "preact/hooks";
import { listOf } from "../api/query";

export interface Selection<T> {
  rows: T[];
  has: (row: T) => boolean;
  set: (rows: readonly T[], selected: boolean) => void;
  clear: () => void;
}

interface Tick<T> {
  row: T;
  /** The address of the last answer that had the row. */
  seenIn?: string;
}

/**
 * The rows of an answer that are ticked, as it has them now. Nothing is done to rows that the list no longer has: ticks
 * go with their row, and when the answer is to another filter. Only in a window of a longer list do they stay with rows
 * that have been scrolled out.
 */
export function useSelection<T>(
  { data, of }: { data?: { items: T[]; total?: number }; of?: string },
  keyOf: (row: T) => string,
): Selection<T> {
  const [state] = useState({ list: "", ticked: new Map<string, Tick<T>>() });
  const [, render] = useState(0);
  const { items = [], total = 0 } = data ?? {};
  const before = state.list === listOf(of) ? state.ticked : new Map<string, Tick<T>>();
  const ticked = new Map(total > items.length ? [...before].filter(([, { seenIn }]) => seenIn !== of) : []);
  for (const row of before.size > 0 ? items : []) if (before.has(keyOf(row))) ticked.set(keyOf(row), { row, seenIn: of });
  Object.assign(state, { list: listOf(of), ticked });
  const change = (how: (rows: Map<string, Tick<T>>) => void) => {
    how(state.ticked);
    render((n) => n + 1);
  };
  return {
    rows: [...ticked.values()].map(({ row }) => row),
    has: (row) => ticked.has(keyOf(row)),
    set: (rows, selected) =>
      change((all) => rows.forEach((row) => (selected ? all.set(keyOf(row), { row, seenIn: of }) : all.delete(keyOf(row))))),
    clear: () => change((all) => all.clear()),
  };
}
