import { BulkActions } from "../actions/ActionDialog";
import { cancel, retry } from "../actions/runs";
import type { RunRecord } from "../api/schema";
import { Badge } from "../components/Badge";
import { Export, type CsvFormat } from "../components/Export";
import { Filters, FixedFilter, jobFilter, JobFilters, WordFilter } from "../components/Filters";
import { NodeLinks, pastJobColumn, RunLink } from "../components/Links";
import { Page } from "../components/Page";
import { HistoryTable, usePagedList } from "../components/paging";
import { useSelection } from "../components/selection";
import { RangeFilter } from "../components/RangeFilter";
import { dueOf, RunDuration } from "../components/RunDuration";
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

function RunCause({ run }: { run: RunRecord }) {
  return (
    <>
      {run.side && (
        <>
          <span class="tag" title={sideRunText()}>
            {t("side run")}
          </span>{" "}
        </>
      )}
      {run.idle
        ? word("no_work")
        : (!run.side || (run.failure ?? run.cause ?? run.reason)) && <OutcomeCause of={run} job={jobId(run)} />}
    </>
  );
}

export const sideRunText = () =>
  t(
    "This is a side run, because it was given other parameters or nodes. Its success starts no follower, satisfies no wait, and ends no other failure.",
  );

export const runColumns = (): Column<RunRecord>[] => [
  { title: t("Run"), width: 134, show: "minor", cell: (run) => <RunLink id={run.id} /> },
  pastJobColumn(),
  { title: t("State"), width: 116, cell: (run) => <RunState run={run} /> },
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
    width: 110,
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

const csvFields = [
  "id",
  "namespace",
  "job",
  "version",
  "state",
  "trigger",
  "started_by",
  "scheduled_at",
  "started_at",
  "ended_at",
  "idle",
  "side",
  "command",
  "error_line",
] as const;

const csv: CsvFormat<RunRecord> = {
  name: "runs",
  header: [...csvFields, "nodes", "cause"],
  rowOf: (run) => [...csvFields.map((name) => run[name]), run.nodes?.join(" "), (run.failure ?? run.cause)?.text ?? run.reason],
};

const filterParams = ["state", "trigger", "node", "from", "to", "by", "failure_group"];

export function Runs() {
  const filter = {
    ...jobFilter(),
    ...Object.fromEntries(filterParams.map((name) => [name, param(name)])),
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
