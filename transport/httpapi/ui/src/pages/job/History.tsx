// Columns are due times, so that a skip is a cell with its reason.

import { useLayoutEffect, useRef } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { Grid, GridColumn, Why } from "../../api/schema";
import { Outcome, reasonText } from "../../components/Badge";
import { Choice } from "../../components/Choice";
import { Explanation } from "../../components/Explanation";
import { Icon } from "../../components/Icon";
import { Incomplete } from "../../components/Incomplete";
import { Await, Card, Empty } from "../../components/Page";
import { RunDuration, runDuration } from "../../components/RunDuration";
import { lookOf, outcomeOf } from "../../components/states";
import { Table, timeWidth, type Column } from "../../components/Table";
import { millis, None, Time } from "../../components/Time";
import { causeText, OutcomeCause } from "../../components/Words";
import { useRows } from "../../components/viewport";
import { count, language, t, word } from "../../i18n/i18n";
import { navigate, numberParam, withParams } from "../../router";
import { clusterTime } from "../../time/clock";
import { durationText, timeText } from "../../time/format";
import { parseDuration, wallText } from "../../time/wallclock";
import { zoneFor } from "../../time/zone";
import { jobApi, runPage, type JobId } from "../../urls";
import { FireDialog, fireKey } from "../ledger/FireDialog";
import type { TabProps } from "./Job";

/** As in job.css. */
const rowHeight = 26;
const labelEvery = 4;
const lengths = ["25", "50", "200"];

const keyOf = (column: GridColumn) => `${column.due ?? ""} ${column.run_id ?? ""}`;

/** A run whose tasks are known is still kept. Of any other time the ledger has the outcome. */
const linkOf = (id: JobId, column: GridColumn, task?: string) =>
  column.run_id && column.cells ? runPage(column.run_id, { task }) : withParams({ open: fireKey(id, column.due) });

/** A healed or backfilled run is shown with the time that it is for. */
const shownDue = (column: GridColumn) => millis(column.for ?? column.due);

const durationOf = (column: GridColumn) =>
  (column.ended_at ?? column.state === "running") ? runDuration(column, clusterTime()) : 0;

/** The duration of the task in a row of the grid, or 0 if it has not ended. */
const taskDuration = (column: GridColumn, row: number) => parseDuration(column.durations?.[row] ?? "") || 0;

/** The median duration of the runs that succeeded. */
function usualOf(columns: GridColumn[]): number {
  const sorted = columns.flatMap((column) => (column.state === "succeeded" ? durationOf(column) : [])).sort((a, b) => a - b);
  return sorted[sorted.length >> 1] ?? 0;
}

function summaryOf(id: JobId, column: GridColumn): string {
  const { state, reason, cause, count: times } = column;
  const parts = [
    timeText(shownDue(column), zoneFor(id)),
    word(state || "undecided"),
    reason && reasonText(reason),
    times > 1 && `×${times}`,
  ];
  return [...parts, durationOf(column) > 0 && durationText(durationOf(column)), cause && causeText(cause, id)]
    .filter(Boolean)
    .join(" · ");
}

function taskSummaryOf(id: JobId, column: GridColumn, row: number): string {
  if (column.state === "skipped") return summaryOf(id, column);
  const duration = taskDuration(column, row);
  return [timeText(shownDue(column), zoneFor(id)), word(column.cells?.[row] ?? ""), duration > 0 && durationText(duration)]
    .filter(Boolean)
    .join(" · ");
}

interface CellProps {
  state: string;
  to: string;
  label: string;
  stop?: boolean;
  /** The duration as a share of the longest one in the row, from 0 to 1. */
  share?: number;
}

function Cell({ state, to, label, stop, share = 0 }: CellProps) {
  const { tone, icon } = lookOf(state);
  return (
    <a class={`cell ${tone}`} href={to} title={label} aria-label={label} tabIndex={stop ? 0 : -1} data-state={state}>
      <Icon name={icon} />
      {share > 0 && <span class="took" style={{ width: `${share * 100}%` }} />}
    </a>
  );
}

function TaskRow({ id, columns, task, row }: { id: JobId; columns: GridColumn[]; task: string; row: number }) {
  const longest = Math.max(1, ...columns.map((column) => taskDuration(column, row)));
  const cellOf = (column: GridColumn) => {
    const state = column.state === "skipped" ? outcomeOf(column.state, column.reason) : column.cells?.[row];
    const label = `${task}: ${taskSummaryOf(id, column, row)}`;
    return (
      state && <Cell state={state} to={linkOf(id, column, task)} label={label} share={taskDuration(column, row) / longest} />
    );
  };
  return (
    <tr>
      <th scope="row" title={task}>
        {task}
      </th>
      {columns.map((column) => (
        <td key={keyOf(column)}>{cellOf(column)}</td>
      ))}
    </tr>
  );
}

/** Time runs from left to right, as in the timeline. The grid opens at its newest column. */
function Cells({ id, grid: { tasks, columns: newestFirst } }: { id: JobId; grid: Grid }) {
  const columns = newestFirst.toReversed();
  const scroller = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => scroller.current?.scrollBy(scroller.current.scrollWidth, 0), [columns.length]);
  const { first, last } = useRows(scroller, tasks.length, rowHeight);
  const longest = Math.max(1, ...columns.map(durationOf));
  const zone = zoneFor(id);
  const spacer = (n: number) => n > 0 && <tr aria-hidden style={{ height: `${n * rowHeight}px` }} />;
  const dues = columns.map(shownDue);
  const step = (Math.max(...dues) - Math.min(...dues)) / columns.length;
  // Labels are as fine as the columns are apart: days, minutes or seconds.
  const [begin, end] = step > 5 * 3600_000 ? [5, 10] : step > 15_000 ? [11, 16] : [11, 19];
  return (
    <div class="grid" ref={scroller} tabIndex={0} role="group" aria-label={t("History")}>
      <table>
        <thead>
          <tr class="durations">
            <th scope="row">{longest > 1 ? durationText(longest) : t("Duration")}</th>
            {columns.map((column) => (
              <td key={keyOf(column)} title={summaryOf(id, column)}>
                <span class={lookOf(column.state).tone} style={{ height: `${(durationOf(column) / longest) * 100}%` }} />
              </td>
            ))}
          </tr>
          <tr class="dues">
            <th scope="row">{t("Due")}</th>
            {columns.map((column, i) => (
              <td key={i}>{i % labelEvery === 0 && <span>{wallText(shownDue(column), zone).slice(begin, end)}</span>}</td>
            ))}
          </tr>
          <tr class="outcomes">
            <th scope="row">{t("Outcome")}</th>
            {columns.map((column, i) => (
              <th key={keyOf(column)} scope="col">
                <Cell
                  state={outcomeOf(column.state, column.reason)}
                  to={linkOf(id, column)}
                  label={summaryOf(id, column)}
                  stop={i === columns.length - 1}
                />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {spacer(first)}
          {tasks.slice(first, last).map((task, i) => (
            <TaskRow key={task} id={id} columns={columns} task={task} row={first + i} />
          ))}
          {spacer(tasks.length - last)}
        </tbody>
      </table>
    </div>
  );
}

/** From how many times the usual duration on, and from how much more, a run is called slow. */
const slow = { factor: 1.5, by: 1000 };

function listColumns(id: JobId, usual: number): Column<GridColumn>[] {
  const took = (column: GridColumn) => {
    const duration = durationOf(column);
    if (!duration) return <None />;
    return (
      <span class="spaced">
        <RunDuration run={column} />
        {usual > 0 && duration > usual * slow.factor && duration > usual + slow.by && (
          <small class="warn-text">{t("{n}× usual", { n: Math.round((duration / usual) * 10) / 10 })}</small>
        )}
      </span>
    );
  };
  return [
    {
      title: t("Due"),
      width: timeWidth,
      cell: (column) => (
        <a href={linkOf(id, column)}>
          <Time at={shownDue(column)} job={id} />
        </a>
      ),
    },
    {
      title: t("Outcome"),
      width: 200,
      cell: (column) => (
        <span class="spaced">
          <Outcome state={column.state} reason={column.reason} />
          {column.count > 1 && `×${count(column.count)}`}
        </span>
      ),
    },
    { title: t("Duration"), width: 170, cell: took },
    {
      title: t("Cause"),
      cell: (column) => (
        <OutcomeCause
          of={["failed", "cancelled", "healed"].includes(column.state) ? { failure: column.cause } : column}
          job={id}
        />
      ),
    },
  ];
}

export function History({ id }: TabProps) {
  const runs = Math.min(numberParam("runs") || 50, 1000);
  const fresh = { on: ["run", "fire", "job"], job: id };
  const answer = useQuery<Grid>(jobApi(id, "/grid", { runs }), fresh);
  const why = useQuery<Why>(jobApi(id, "/why", { lang: language.value }), { ...fresh, every: 5000 }).data;
  const usual = usualOf(answer.data?.columns ?? []);
  const actions = (
    <>
      {usual > 0 && <span class="muted">{t("Usually takes {duration}", { duration: durationText(usual) })}</span>}
      <Choice
        label={t("Due times")}
        value={String(runs)}
        options={lengths.map((n) => [n, n])}
        onChange={(n) => navigate(withParams({ runs: n }))}
      />
    </>
  );
  return (
    <>
      <Incomplete of={answer.data} />
      <Card title={t("Recent due times")} actions={actions}>
        <Await of={answer}>
          {(grid) =>
            grid.columns.length === 0 ? (
              <Empty>
                {grid.incomplete ? t("No runs of this job are stored.") : t("The job has not been due and has not run yet.")}
              </Empty>
            ) : (
              <Cells id={id} grid={grid} />
            )
          }
        </Await>
      </Card>
      {!!answer.data?.columns.length && (
        <Table label={t("Due times")} columns={listColumns(id, usual)} rows={answer.data.columns} keyOf={keyOf} empty="" />
      )}
      {why && (
        <Card title={t("Current status")}>
          <Explanation why={why} job={id} />
        </Card>
      )}
      <FireDialog />
    </>
  );
}
