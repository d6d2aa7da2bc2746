import { BulkActions } from "../actions/ActionDialog";
import { cancel, retry } from "../actions/runs";
import type { RunRecord } from "../api/schema";
import { Badge } from "../components/Badge";
import { Filters, FixedFilter, jobFilter, JobFilters, WordFilter } from "../components/Filters";
import { PastJobLink, NodeLinks, RunLink } from "../components/Links";
import { Page } from "../components/Page";
import { HistoryTable, usePagedList } from "../components/paging";
import { useSelection } from "../components/selection";
import { RangeFilter } from "../components/RangeFilter";
import { timeWidth, type Column } from "../components/Table";
import { Elapsed, millis, Time } from "../components/Time";
import { OutcomeCause } from "../components/Words";
import { t, word } from "../i18n/i18n";
import { param } from "../router";
import { clusterTime } from "../time/clock";
import { jobId } from "../urls";

/** A run that is given to a node ahead of its time does not wait: it is committed. */
export function RunState({ run }: { run: RunRecord }) {
  if (run.delayed_until) return <Badge state="delayed" />;
  return <Badge state={run.state === "pending" && millis(run.scheduled_at) > clusterTime() ? "committed" : run.state} />;
}

export const runColumns = (): Column<RunRecord>[] => [
  { title: t("Run"), width: 134, cell: (run) => <RunLink id={run.id} /> },
  { title: t("Job"), share: 20, cell: (run) => <PastJobLink id={jobId(run)} /> },
  { title: t("State"), width: 124, cell: (run) => <RunState run={run} /> },
  {
    title: t("Due"),
    width: timeWidth,
    cell: (run) => (
      <Time at={run.for ?? run.scheduled_at ?? (beginsDelayed(run) ? run.not_before : run.created_at)} job={jobId(run)} />
    ),
  },
  { title: t("Duration"), width: 90, show: "minor", cell: (run) => <Elapsed from={run.started_at} to={run.ended_at} /> },
  { title: t("Trigger"), width: 100, show: "wide", cell: (run) => word(run.trigger) },
  { title: t("Nodes"), width: 140, show: "wide", cell: (run) => <NodeLinks names={run.nodes} /> },
  {
    title: t("Cause"),
    show: "minor",
    cell: (run) => <OutcomeCause of={run} job={jobId(run)} />,
  },
];

export function Runs() {
  const filter = {
    ...jobFilter(),
    ...Object.fromEntries(["state", "trigger", "node", "from", "to"].map((name) => [name, param(name)])),
  };
  const runs = usePagedList<RunRecord>("/v1/runs", filter, { on: ["run"] });
  const selection = useSelection(runs, (run) => run.id);
  return (
    <Page
      title={t("Runs")}
      fill
      actions={<BulkActions selection={selection} actions={[retry(selection.rows), cancel(selection.rows)]} />}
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
      </Filters>
      <HistoryTable
        list={runs}
        label={t("Runs")}
        columns={runColumns()}
        keyOf={(run) => run.id}
        selection={selection}
        empty={t("No run matches the filter.")}
      />
    </Page>
  );
}

/** Whether a run is due at `not_before` instead of at its creation. */
export const beginsDelayed = ({ trigger }: { trigger: string }) => trigger === "delayed" || trigger === "repeat";
