import { BulkActions } from "../actions/ActionDialog";
import { cancel, retry } from "../actions/runs";
import type { RunRecord } from "../api/schema";
import { Badge } from "../components/Badge";
import type { Cell } from "../components/csv";
import { Export, type CsvFormat } from "../components/Export";
import { Filters, FixedFilter, jobFilter, JobFilters, WordFilter } from "../components/Filters";
import { NodeLinks, pastJobColumn, RunLink } from "../components/Links";
import { Page } from "../components/Page";
import { HistoryTable, usePagedList } from "../components/paging";
import { useSelection } from "../components/selection";
import { RangeFilter } from "../components/RangeFilter";
import { dueOf, runDuration, RunDuration } from "../components/RunDuration";
import { shownState } from "../components/states";
import { tightTimeWidth, type Column } from "../components/Table";
import { millis, Time } from "../components/Time";
import { OutcomeCause, starterText } from "../components/Words";
import { t, word } from "../i18n/i18n";
import { param } from "../router";
import { clusterTime } from "../time/clock";
import { jobId, runPage } from "../urls";

/** A run that is given to a node ahead of its time does not wait: it is committed. */
export function RunState({ run }: { run: RunRecord }) {
  if (run.delayed_until) return <Badge state="delayed" />;
  return <Badge state={run.state === "pending" && millis(run.scheduled_at) > clusterTime() ? "committed" : shownState(run)} />;
}

/** Whether a run only records that a person has marked its time as done. */
export const isMark = ({ part }: Pick<RunRecord, "part">) => !!part && !part.tasks;

function RunCause({ run }: { run: RunRecord }) {
  if (isMark(run)) return <>{t("Marked as done")}</>;
  return (
    <>
      {run.part && (
        <>
          <span class="tag" title={run.part.tasks?.join(", ")}>
            {t("partial run")}
          </span>{" "}
        </>
      )}
      {run.side && (
        <>
          <span class="tag" title={sideRunText()}>
            {t("side run")}
          </span>{" "}
        </>
      )}
      {run.idle
        ? word("no_work")
        : (!(run.side ?? run.part) || (run.failure ?? run.cause ?? run.reason)) && <OutcomeCause of={run} job={jobId(run)} />}
    </>
  );
}

export const sideRunText = () =>
  t(
    "This is a side run, because it was given other parameters or nodes, or only some tasks. Its success starts no follower, satisfies no wait, and ends no other failure.",
  );

export const runColumns = (): Column<RunRecord>[] => [
  { title: t("Run"), width: 134, show: "minor", cell: (run) => <RunLink id={run.id} /> },
  pastJobColumn(),
  { title: t("State"), width: 124, cell: (run) => <RunState run={run} /> },
  {
    title: t("Due"),
    width: tightTimeWidth(),
    cell: (run) => (
      <a class="quiet" href={runPage(run.id)} tabIndex={-1}>
        <Time at={dueOf(run)} job={jobId(run)} />
      </a>
    ),
  },
  { title: t("Duration"), width: 80, show: "minor", cell: (run) => <RunDuration run={run} /> },
  {
    title: t("Started by"),
    width: 102,
    show: "minor",
    cell: (run) => <span title={`${starterText(run)}\n${t("Trigger")}: ${word(run.trigger)}`}>{starterText(run)}</span>,
  },
  { title: t("Nodes"), width: 120, show: "wide", cell: (run) => <NodeLinks names={run.nodes} /> },
  { title: t("Cause"), least: 220, cell: (run) => <RunCause run={run} /> },
];

/** In a list of only failed runs, the cause gets the room of the state. */
const failedRunColumns = () =>
  runColumns()
    .filter(({ title }) => title !== t("State"))
    .map((column) => (column.title === t("Cause") ? { ...column, least: 300 } : column));

/** The columns are those of `rota runs --csv`, followed by the last line of error output. */
const csvColumns: Record<string, (run: RunRecord) => Cell> = {
  run: (run) => run.id,
  namespace: (run) => run.namespace,
  job: (run) => run.job,
  version: (run) => run.version,
  state: (run) => run.state,
  trigger: (run) => run.trigger,
  started_by: (run) => run.started_by,
  approved_by: (run) => run.approved_by?.join(", "),
  due_at: dueOf,
  started_at: (run) => run.started_at,
  ended_at: (run) => run.ended_at,
  seconds: (run) => run.started_at && run.ended_at && runDuration(run, 0) / 1000,
  retries: (run) => run.retries ?? 0,
  nodes: (run) => run.nodes?.join(" "),
  params: (run) => run.params && JSON.stringify(run.params),
  reason: ({ failure, cause, reason, other_failures: others = [] }) =>
    [(failure ?? cause)?.text ?? reason, ...others.map((other) => other.failure?.text)].join("; "),
  error_line: (run) => run.error_line,
};

const csv: CsvFormat<RunRecord> = {
  name: "runs",
  header: Object.keys(csvColumns),
  rowOf: (run) => Object.values(csvColumns).map((cellOf) => cellOf(run)),
};

const filterParams = ["state", "trigger", "node", "from", "to", "by", "failure_group"];

export function Runs() {
  const filter = {
    ...jobFilter(),
    ...Object.fromEntries(filterParams.map((name) => [name, param(name)])),
    // As on the Failures page, a failure counts for the time at which it happened, and cancelling a retry does not undo it.
    ...(param("state") === "failed" && { state: "", failure_group: param("failure_group") || "any", by: param("by") || "ended" }),
  };
  const runs = usePagedList<RunRecord>("/v1/runs", filter, { on: ["run"] });
  const selection = useSelection(runs, runs.address, (run) => run.id);
  return (
    <Page
      title={t("Runs")}
      fill
      actions={
        <>
          <BulkActions selection={selection} actions={[retry(selection.rows), cancel(selection.rows)]} />
          <Export address={runs.address} format={csv} />
        </>
      }
    >
      <Filters>
        <JobFilters />
        <FixedFilter name="node" label={t("Node")} />
        <WordFilter
          name="state"
          label={t("State")}
          all={t("Any state")}
          words={["pending", "running", "succeeded", "failed", "cancelled"]}
        />
        <WordFilter
          name="trigger"
          label={t("Trigger")}
          all={t("Any trigger")}
          words={[
            "schedule",
            "manual",
            "after",
            "notify",
            "boot",
            "path",
            "call",
            "job",
            "delayed",
            "repeat",
            "heal",
            "backfill",
          ]}
        />
        <RangeFilter />
        <FixedFilter name="by" label={t("Period applies to")} text={param("by") === "ended" ? t("End of the run") : undefined} />
        <FixedFilter
          name="failure_group"
          label={t("Cause")}
          text={param("failure_group") === "any" ? t("Failures") : t("One group of failures")}
        />
      </Filters>
      <HistoryTable
        list={runs}
        label={t("Runs")}
        columns={param("state") === "failed" || param("failure_group") ? failedRunColumns() : runColumns()}
        keyOf={(run) => run.id}
        selection={selection}
        empty={t("No run matches the filter.")}
      />
    </Page>
  );
}
