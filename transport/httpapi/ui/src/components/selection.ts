import { useState } from "preact/hooks";

export interface Selection<T> {
  rows: T[];
  has: (row: T) => boolean;
  set: (rows: readonly T[], selected: boolean) => void;
  clear: () => void;
}

/**
 * The rows that are ticked, as `loaded` has them now. They stay when they are scrolled out of the window, and go when
 * `filter` changes: nothing is done to rows that the list no longer shows.
 */
export function useSelection<T>(loaded: readonly T[] | undefined, keyOf: (row: T) => string, filter = ""): Selection<T> {
  const [state, setState] = useState({ filter, ticked: new Map<string, T>() });
  if (state.filter !== filter) setState({ filter, ticked: new Map() });
  const ticked = new Map(state.filter === filter ? state.ticked : []);
  for (const row of ticked.size > 0 ? (loaded ?? []) : []) if (ticked.has(keyOf(row))) ticked.set(keyOf(row), row);
  return {
    rows: [...ticked.values()],
    has: (row) => ticked.has(keyOf(row)),
    set: (rows, selected) => {
      for (const row of rows) {
        if (selected) ticked.set(keyOf(row), row);
        else ticked.delete(keyOf(row));
      }
      setState({ filter, ticked });
    },
    clear: () => setState({ filter, ticked: new Map() }),
  };
}
