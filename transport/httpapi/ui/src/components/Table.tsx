import { signal } from "@preact/signals";
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../i18n/i18n";
import { zoneChoice } from "../time/zone";
import { Icon } from "./Icon";
import { useNameWidth } from "./nameWidth";
import { Empty, Loading } from "./Page";
import type { Selection } from "./selection";
import { maxRows, useRange, useRowInAddress, useRows } from "./viewport";

export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** In pixels. Columns without one share what is left. */
  width?: number;
  /** In place of a width: this share of the table, in percent, so that the others without one get more. */
  share?: number;
  /** For a column without a width: the least that it needs, in pixels. */
  least?: number;
  /** The name in a cell. One column may have this, and then gets the spare width until its longest name fits. */
  text?: (row: T) => string;
  /** `minor` is left out on a telephone, which has room for four columns; `wide` on all but wide screens. */
  show?: "minor" | "wide";
  /** On a phone, the cell has a line of its own. Set it on the last two of the four columns that a phone shows. */
  ownLine?: boolean;
  /** A heading other than the title: something to press, or an axis. */
  head?: ComponentChildren;
  sorted?: "ascending" | "descending";
}

interface Props<T> {
  label: string;
  columns: Column<T>[];
  /** Missing until they are loaded. */
  rows: readonly T[] | undefined;
  /** The rows are still those of the list before: of another filter, or another page. */
  outdated?: boolean;
  keyOf: (row: T) => string;
  /** Where `rows` are a window of a longer list: its length, and the place of the first. */
  total?: number;
  offset?: number;
  /** Reports a range around the rows that are rendered, so that the window can follow. */
  onRange?: (first: number, last: number) => void;
  /** The table is what the page is about: it takes the height that is left, and its place is in the address. */
  main?: boolean;
  /** The table shows all its rows without scrolling, unless there are more than `maxTallRows`. */
  tall?: boolean;
  selection?: Selection<T>;
  isCurrent?: (row: T) => boolean;
  empty: ComponentChildren;
}

const telephone = matchMedia("(width < 760px)");
const isPhone = signal(telephone.matches);
telephone.addEventListener("change", () => (isPhone.value = telephone.matches));

/** On a phone, a row has two lines of two cells, or three lines. See table.css. */
const rowHeightOf = (columns: Pick<Column<never>, "ownLine">[]) =>
  !isPhone.value ? 36 : columns.some(({ ownLine }) => ownLine) ? 88 : 66;

/** The width of a column of times. */
export const timeWidth = 208;
/** A narrower width for crowded tables. Times name their zone only if each is shown in the zone of its job. */
export const tightTimeWidth = () => (zoneChoice.value === "job" ? timeWidth : 164);
const leastShared = 120;
const maxTallRows = 24;

/** The width below which the table scrolls sideways: on a usual screen, and on a wide one. */
function leastWidths(columns: Pick<Column<never>, "width" | "least" | "show">[], more: number): Record<string, string> {
  const sum = (...hidden: unknown[]) =>
    `${columns.reduce((all, column) => all + (hidden.includes(column.show) ? 0 : (column.width ?? column.least ?? leastShared)), more)}px`;
  return { "--usual": sum("wide"), "--wide": sum() };
}

/** A column of names grows into the width that the other columns do not need; see table.css. */
function widthOf<T>({ width, share, text, least = leastShared }: Column<T>, nameWidth: number): Record<string, string> {
  if (text) return { "--width": `clamp(${least}px, ${nameWidth}px, max(var(--spare), 0px) + ${least}px)` };
  return width ? { "--width": `${width}px` } : share ? { "--width": `${share}%` } : {};
}

/** The classes of the four cells of a row on a telephone. If the first is a name, it only leaves room for the second. */
const phoneClasses = [undefined, "end", undefined, "end"];
const phoneClassesWithName = ["long", "end", undefined, "end long"];

function classOf<T>(column: Column<T>, columns: Column<T>[]): string | undefined {
  if (column.ownLine) return "own-line";
  const always = columns.filter(({ show }) => !show);
  return column.show ?? (always[0]?.text ? phoneClassesWithName : phoneClasses)[always.indexOf(column) % 4];
}

const selectionOf = <T,>({ selection }: Props<T>) => (selection?.offered ? selection : undefined);

/** A row that is not loaded is missing. */
function Row<T>({ table, row, index }: { table: Props<T>; row?: T; index: number }) {
  const { columns, keyOf, outdated, isCurrent } = table;
  const selection = selectionOf(table);
  const cells = columns.map((column, i) => (
    <td key={i} class={classOf(column, columns)}>
      {row !== undefined && column.cell(row)}
    </td>
  ));
  if (row === undefined) {
    return (
      <tr aria-busy>
        {selection && <td class="select" />}
        {cells}
      </tr>
    );
  }
  return (
    <tr data-row tabIndex={-1} aria-rowindex={index + 2} class={isCurrent?.(row) ? "current" : undefined}>
      {selection && (
        <td class="select">
          <input
            type="checkbox"
            data-key="x"
            aria-label={t("Select {name}", { name: keyOf(row) })}
            checked={selection.has(row)}
            disabled={outdated}
            onChange={(event) => selection.set([row], event.currentTarget.checked)}
          />
        </td>
      )}
      {cells}
    </tr>
  );
}

/** The rows from `first` to `last`. Those that scrolling leaves in sight stay the same elements, which Preact skips. */
function useBody<T>(table: Props<T>, first: number, last: number): VNode[] {
  const before = useRef<{ table: Props<T>; first: number; body: VNode[] }>(undefined);
  const kept = before.current?.table === table ? before.current : undefined;
  const body = Array.from({ length: last - first }, (_, i) => {
    const index = first + i;
    const row = table.rows?.[index - (table.offset ?? 0)];
    const key = row === undefined ? index : `row ${table.keyOf(row)}`;
    return kept?.body[index - kept.first] ?? <Row key={key} table={table} row={row} index={index} />;
  });
  before.current = { table, first, body };
  return body;
}

/** A table of any length, of which only the rows in sight are rendered. */
export function Table<T>(props: Props<T>) {
  const { label, columns, rows, outdated, keyOf, onRange, main = false, isCurrent } = props;
  const selection = selectionOf(props);
  const total = props.total ?? rows?.length ?? 0;
  const count = Math.min(total, maxRows);
  const rowHeight = rowHeightOf(columns);
  const scroller = useRef<HTMLDivElement>(null);
  const inSight = useRows(scroller, count, rowHeight);
  const { top, first, last } = inSight;
  const body = useBody(props, first, last);
  const nameWidth = useNameWidth(rows, columns.find(({ text }) => text)?.text);
  useRowInAddress(inSight, count, main, outdated);
  useRange(inSight, onRange);

  // A row that has become the current one is brought into sight, once.
  const current = isCurrent && rows ? rows.findIndex(isCurrent) : -1;
  const currentKey = rows?.[current] && keyOf(rows[current]);
  const revealed = useRef<string>(undefined);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (!element || !currentKey || revealed.current === currentKey) return;
    revealed.current = currentKey;
    const lowest = (current + 2) * rowHeight - element.clientHeight;
    element.scrollTop = Math.min(Math.max(element.scrollTop, lowest), current * rowHeight);
  }, [current, currentKey, rowHeight]);

  // Rows that arrive above do not move what a person has scrolled to.
  const anchor = useRef<{ key: string; at: number }>(undefined);
  useLayoutEffect(() => {
    const was = anchor.current;
    const moved =
      was && was.at === top && props.total === undefined ? (rows?.findIndex((row) => keyOf(row) === was.key) ?? -1) : -1;
    if (moved >= 0 && moved !== top) scroller.current?.scrollBy(0, (moved - top) * rowHeight);
    const row = rows?.[top];
    anchor.current = top > 0 && row !== undefined && !outdated ? { key: keyOf(row), at: top } : undefined;
  });

  const spacer = (n: number) => n > 0 && <tr class="spacer" aria-hidden style={{ height: `${n * rowHeight}px` }} />;
  return (
    <div
      class={main ? "table main" : props.tall && count <= maxTallRows ? "table tall" : "table"}
      style={{ "--row-height": `${rowHeight}px` }}
      ref={scroller}
      tabIndex={0}
      role="group"
      aria-label={label}
    >
      <table aria-label={label} aria-rowcount={count + 1} style={leastWidths(columns, selection ? 36 : 0)} hidden={count === 0}>
        <thead>
          <tr aria-rowindex={1}>
            {selection && (
              <th class="select">
                <input
                  type="checkbox"
                  aria-label={t("Select all rows that match the filter")}
                  checked={selection.hasAll}
                  onChange={selection.hasAll ? selection.clear : selection.selectAll}
                />
              </th>
            )}
            {columns.map((column, i) => (
              <th
                key={i}
                scope="col"
                class={classOf(column, columns)}
                style={widthOf(column, nameWidth)}
                aria-sort={column.sorted}
              >
                {column.head ?? column.title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {spacer(first)}
          {body}
          {spacer(count - last)}
        </tbody>
      </table>
      {total > count && <Empty>{t("These are the first {n} rows. Filter to see the others.", { n: count })}</Empty>}
      {count === 0 && (rows ? <Empty>{props.empty}</Empty> : <Loading />)}
    </div>
  );
}

/** The heading of a column that shows none. */
export const Unseen = ({ children }: { children: string }) => <span class="unseen">{children}</span>;

/** The heading of a column that sorts its table. */
export const SortLink = ({ href, children }: { href: string; children: string }) => (
  <a class="sort" href={href}>
    {children}
    <Icon name="down" />
  </a>
);
