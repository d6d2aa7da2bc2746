import { useState } from "preact/hooks";
import { asApiError } from "../api/client";
import { denial, type Right } from "../api/identity";
import { listOf, paramOf, type Answer } from "../api/query";
import { readAll, type ListPage } from "../api/readAll";
import { toast } from "./Toasts";

/** "Select all" selects at most this many rows. */
const maxSelected = 10_000;

export interface Selection<T> {
  /** Whether the caller may do anything with selected rows. Otherwise the table has no checkboxes. */
  offered: boolean;
  rows: T[];
  has: (row: T) => boolean;
  set: (rows: readonly T[], selected: boolean) => void;
  /** Selects every row that matches the filter, including the rows that have not been loaded. */
  selectAll: () => void;
  clear: () => void;
  hasAll: boolean;
  /** `loading` while selectAll reads the list, and `truncated` if the list was too long for it. */
  status?: "loading" | "complete" | "truncated";
}

interface Selected<T> {
  row: T;
  /** The address of the last response that had the row. It is missing for a row that selectAll has read. */
  seenIn?: string;
}

interface State<T> {
  list: string;
  selected: Map<string, Selected<T>>;
  status?: Selection<T>["status"];
}

type List<T> = Answer<ListPage<T> & { total?: number }>;

/** Whether a response is only a window or a page of its list. */
const isPart = <T>(list: List<T>) =>
  (list.data?.total ?? 0) > (list.data?.items.length ?? 0) || !!list.data?.next_page_token || !!paramOf(list, "page_token");

/** Updates the selected rows from a response, and deselects those that have left the list. */
function refresh<T>({ selected }: State<T>, list: List<T>, keyOf: (row: T) => string): void {
  const present = new Map(selected.size > 0 ? list.data?.items.map((row) => [keyOf(row), row]) : []);
  const mayBeElsewhere = isPart(list);
  for (const [key, { seenIn }] of selected) {
    const row = present.get(key);
    if (row !== undefined) selected.set(key, { row, seenIn: seenIn && list.of });
    else if (!mayBeElsewhere || seenIn === list.of) selected.delete(key);
  }
}

/**
 * The selected rows of the list at an address. Another filter starts with an empty selection at once, although `list` is
 * still the previous list while it loads. The selection is offered to a caller who has one of the `rights`.
 */
export function useSelection<T>(
  list: List<T>,
  address: string,
  keyOf: (row: T) => string,
  rights: Right[] = [{ to: "operate" }],
): Selection<T> {
  const empty = (): State<T> => ({ list: listOf(address), selected: new Map() });
  const [current] = useState(() => ({ state: empty() }));
  const [, setRevision] = useState(0);
  const render = () => setRevision((n) => n + 1);
  if (current.state.list !== listOf(address)) current.state = empty();
  const { state } = current;
  const loaded = listOf(list.of) === state.list;
  if (loaded) refresh(state, list, keyOf);

  const items = (loaded && list.data?.items) || [];
  const has = (row: T) => state.selected.has(keyOf(row));
  const set = (rows: readonly T[], selected: boolean) => {
    for (const row of loaded ? rows : []) {
      if (selected) state.selected.set(keyOf(row), { row, seenIn: list.of });
      else state.selected.delete(keyOf(row));
    }
    if (!selected && state.status === "complete") state.status = undefined;
    render();
  };
  const selectRest = async () => {
    state.status = "loading";
    render();
    try {
      const all = await readAll<T>(address, maxSelected);
      state.selected = new Map(all.items.map((row) => [keyOf(row), { row }]));
      state.status = all.next_page_token ? "truncated" : "complete";
    } catch (error) {
      state.status = undefined;
      toast(asApiError(error).message);
    }
    render();
  };
  return {
    offered: rights.some((right) => !denial(right)),
    rows: [...state.selected.values()].map(({ row }) => row),
    has,
    set,
    selectAll: () => (loaded && !isPart(list) ? set(items, true) : void selectRest()),
    clear: () => {
      current.state = empty();
      render();
    },
    hasAll: state.status !== undefined || (items.length > 0 && !isPart(list) && items.every(has)),
    status: state.status,
  };
}
