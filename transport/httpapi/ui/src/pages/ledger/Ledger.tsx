import { ActionButton, BulkActions } from "../../actions/ActionDialog";
import { healPeriod, makeUpActions, skipReasons } from "../../actions/backfills";
import type { Fire } from "../../api/schema";
import { Outcome } from "../../components/Badge";
import { chosenNamespace, Filters, jobFilter, JobFilters, WordFilter } from "../../components/Filters";
import { pastJobColumn, RunLink } from "../../components/Links";
import { Page } from "../../components/Page";
import { HistoryTable, usePagedList } from "../../components/paging";
import { useSelection } from "../../components/selection";
import { RangeFilter } from "../../components/RangeFilter";
import { RunDuration } from "../../components/RunDuration";
import { tightTimeWidth, type Column } from "../../components/Table";
import { millis, Time } from "../../components/Time";
import { OutcomeCause } from "../../components/Words";
import { count, t } from "../../i18n/i18n";
import { param, withParams } from "../../router";
import { clusterTime } from "../../time/clock";
import { zoneFor } from "../../time/zone";
import { jobId } from "../../urls";
import { Export } from "./Export";
import { FireDialog, fireKey, MakeUp } from "./FireDialog";

const keyOf = (fire: Fire) => fireKey(jobId(fire), fire.scheduled_at);

/** The outcome "ran" only means that a run has started. Rows of old log formats have neither a start nor a result. */
function stateOf({ outcome, result, scheduled_at: due, started_at: started }: Fire): string {
  if (!outcome && millis(due) > clusterTime()) return "committed";
  return result ?? (outcome === "ran" && started ? "running" : outcome);
}

function FireOutcome({ fire }: { fire: Fire }) {
  const idle = fire.result === "succeeded" && fire.no_work;
  return (
    <span class="spaced">
      <Outcome state={idle ? "skipped" : stateOf(fire)} reason={idle ? "no_work" : fire.reason} />
      {fire.count !== undefined && fire.count > 1 && <a href={withParams({ open: keyOf(fire) })}>×{count(fire.count)}</a>}
      <MakeUp fire={fire} />
    </span>
  );
}

const columns = (): Column<Fire>[] => [
  {
    title: t("Due"),
    width: tightTimeWidth(),
    cell: (fire) => (
      <a href={withParams({ open: keyOf(fire) })}>
        <Time at={fire.scheduled_at} job={jobId(fire)} />
      </a>
    ),
  },
  pastJobColumn(),
  { title: t("Outcome"), width: 290, cell: (fire) => <FireOutcome fire={fire} /> },
  { title: t("Cause"), least: 200, cell: (fire) => <OutcomeCause of={fire} job={jobId(fire)} /> },
  {
    title: t("Duration"),
    width: 90,
    show: "wide",
    cell: (fire) => <RunDuration run={fire} />,
  },
  { title: t("Run"), width: 134, show: "minor", cell: (fire) => <RunLink id={fire.run_id ?? fire.healed_by} /> },
];

const outcomes = ["succeeded", "failed", "skipped", "cancelled", "ran", "undecided"];
const reasons = [...skipReasons, "lost"];

/** Describes the jobs that the filter selects. */
function filterText(): string {
  const { job, q, label } = jobFilter();
  return [chosenNamespace(), job, q && `*${q}*`, ...label].filter(Boolean).join(" ") || t("All jobs");
}

/** The outcome of every due time. */
export function Ledger() {
  const filter = {
    ...jobFilter(),
    ...Object.fromEntries(["outcome", "reason", "from", "to"].map((name) => [name, param(name)])),
  };
  const fires = usePagedList<Fire>("/v1/fires", filter, { on: ["fire", "run"] });
  const selection = useSelection(fires, keyOf);
  const actions = (
    <>
      <BulkActions selection={selection} actions={makeUpActions(selection.rows)} />
      {selection.rows.length === 0 && <ActionButton action={healPeriod(jobFilter(), filterText(), zoneFor())} />}
      <Export filter={filter} />
    </>
  );
  return (
    <Page title={t("Ledger")} fill actions={actions}>
      <Filters>
        <JobFilters />
        <WordFilter name="outcome" label={t("Outcome")} all={t("Any outcome")} words={outcomes} />
        <WordFilter name="reason" label={t("Reason")} all={t("Any reason")} words={reasons} />
        <RangeFilter />
      </Filters>
      <HistoryTable
        list={fires}
        label={t("Ledger")}
        columns={columns()}
        keyOf={keyOf}
        selection={selection}
        empty={t("No due time matches the filter.")}
      />

      <FireDialog />
    </Page>
  );
}
