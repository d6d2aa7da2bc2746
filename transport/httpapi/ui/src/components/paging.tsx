// Lists that the API returns in pages, with a token for the next page.

import { useCallback, useRef, useState } from "preact/hooks";
import { listOf, useQuery, type Answer, type Freshness } from "../api/query";
import type { Incomplete as Missing } from "../api/schema";
import { t } from "../i18n/i18n";
import { numberParam, param, withParams } from "../router";
import { url, type Params } from "../urls";
import { Incomplete } from "./Incomplete";
import { Failure } from "./Page";
import type { Selection } from "./selection";
import { Table, type Column } from "./Table";

const step = 200;
/** The list grows as it is scrolled, up to this. Then a link leads on. */
const maxSize = 2000;

export interface PagedList<T> extends Answer<{ items: T[]; next_page_token?: string; incomplete?: Missing }> {
  /** The address that is being read. The rows are outdated while they are from another list. */
  address: string;
  rows: T[] | undefined;
  outdated: boolean;
  /** The parameter of the address that holds the token of the page. */
  pageParam: string;
  onRange: (first: number, last: number) => void;
}

export function usePagedList<T>(path: string, filter: Params, freshness: Freshness, pageParam = "page"): PagedList<T> {
  const list = url(path, { ...filter, page_token: param(pageParam) });
  // It never shrinks: that would take rows away from under the place to which the address scrolls.
  const [reached, setReached] = useState({ list, row: 0 });
  const row = Math.max(reached.list === list ? reached.row : 0, numberParam("row"));
  const size = Math.min((Math.floor((row + step / 2) / step) + 1) * step, maxSize);
  const address = url(path, { ...filter, page_token: param(pageParam), per_page: size });
  const answer = useQuery<NonNullable<PagedList<T>["data"]>>(address, freshness);
  // One function for all lists: a new one would be given the range that was reached in the list before.
  const shown = useRef(list);
  shown.current = list;
  const onRange = useCallback((_: number, last: number) => {
    const list = shown.current;
    setReached((old) => (old.list === list && last <= old.row ? old : { list, row: last }));
  }, []);
  return {
    ...answer,
    address,
    rows: answer.data?.items ?? (answer.error && []),
    outdated: listOf(answer.of) !== listOf(address),
    onRange,
    pageParam,
  };
}

function Pager({ list: { data } }: { list: PagedList<unknown> }) {
  if (!data) return null;
  const next = data.next_page_token;
  return (
    <div class="pager">
      <span>
        {next ? t("{n} rows loaded, more available", { n: data.items.length }) : t("{n} row|{n} rows", { n: data.items.length })}
      </span>
      {param("page") && <a href={withParams({ page: null, row: null })}>{t("Newest")}</a>}
      {next && <a href={withParams({ page: next, row: null })}>{t("Older")}</a>}
    </div>
  );
}

interface TableProps<T> {
  label: string;
  list: PagedList<T>;
  columns: Column<T>[];
  keyOf: (row: T) => string;
  empty: string;
}

/** The text for a table without rows. It does not claim that there are none if some may be missing. */
function emptyText({ data, error }: PagedList<unknown>, empty: string): string | false {
  return !error && (data?.incomplete ? t("None of the stored records match.") : empty);
}

/** A paged list in any order, with its failure and the links to its other pages. */
export function PagedTable<T>({ list, empty, ...table }: TableProps<T>) {
  const next = list.data?.next_page_token;
  return (
    <>
      <Failure of={list} />
      <Incomplete of={list.data} />
      <Table {...table} tall rows={list.rows} outdated={list.outdated} onRange={list.onRange} empty={emptyText(list, empty)} />
      {(next ?? param(list.pageParam)) && (
        <div class="card-foot">
          {param(list.pageParam) && <a href={withParams({ [list.pageParam]: null })}>{t("First page")}</a>}
          {next && <a href={withParams({ [list.pageParam]: next })}>{t("Next page")}</a>}
        </div>
      )}
    </>
  );
}

/** The main table of a page that lists the newest rows first. */
export function HistoryTable<T>({ list, empty, ...table }: TableProps<T> & { selection?: Selection<T> }) {
  return (
    <>
      <Failure of={list} />
      <Incomplete of={list.data} />
      <Table {...table} main rows={list.rows} outdated={list.outdated} onRange={list.onRange} empty={emptyText(list, empty)} />
      <Pager list={list} />
    </>
  );
}
