import { ActionButton, BulkActions } from "../../actions/ActionDialog";
import { healPeriod, healRows, skipReasons } from "../../actions/backfills";
import type { Fire } from "../../api/schema";
import { Outcome } from "../../components/Badge";
import { Export, type CsvFormat } from "../../components/Export";
import { chosenNamespace, Filters, jobFilter, JobFilters, WordFilter } from "../../components/Filters";
import { pastJobColumn, RunLink } from "../../components/Links";
import { Page } from "../../components/Page";
import { HistoryTable, usePagedList } from "../../components/paging";
import { useSelection, type Selection } from "../../components/selection";
import { RangeFilter } from "../../components/RangeFilter";
import { RunDuration } from "../../components/RunDuration";
import { tightTimeWidth, type Column } from "../../components/Table";
import { millis, Time } from "../../components/Time";
import { OutcomeCause } from "../../components/Words";
import { count, t } from "../../i18n/i18n";
import { param, withParams } from "../../router";
import { clusterTime } from "../../time/clock";
import { parseTime } from "../../time/wallclock";
import { zoneFor } from "../../time/zone";
import { jobId } from "../../urls";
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
  { title: t("Outcome"), width: 290, ownLine: true, cell: (fire) => <FireOutcome fire={fire} /> },
  { title: t("Cause"), least: 200, ownLine: true, cell: (fire) => <OutcomeCause of={fire} job={jobId(fire)} /> },
  {
    title: t("Duration"),
    width: 90,
    show: "wide",
    cell: (fire) => <RunDuration run={fire} />,
  },
  { title: t("Run"), width: 134, show: "minor", cell: (fire) => <RunLink id={fire.run_id ?? fire.healed_by} /> },
];

const csvFields = [
  "scheduled_at",
  "until",
  "count",
  "namespace",
  "job",
  "version",
  "outcome",
  "reason",
  "result",
  "started_at",
  "ended_at",
  "run_id",
  "no_work",
  "healed",
  "healed_by",
  "heal_result",
  "undone",
] as const;

const csv: CsvFormat<Fire> = {
  name: "ledger",
  header: [...csvFields, "cause"],
  rowOf: (fire) => [...csvFields.map((name) => ({ count: 1, ...fire })[name]), (fire.failure ?? fire.cause)?.text],
};

const outcomes = ["succeeded", "failed", "skipped", "cancelled", "ran", "undecided"];
const reasons = [...skipReasons, "lost"];

/** Describes the jobs that the filter selects. */
function filterText(): string {
  const { job, q, label } = jobFilter();
  return [chosenNamespace(), job, q && `*${q}*`, ...label].filter(Boolean).join(" ") || t("All jobs");
}

/** The times of a heal that follows the filters for outcome and reason. It is undefined if a heal would take other times too. */
function timesOfFilter(): string | undefined {
  const [outcome, reason] = [param("outcome"), param("reason")];
  if (outcome && outcome !== "skipped") return undefined;
  if (reason) return skipReasons.includes(reason) ? reason : undefined;
  return outcome ? "" : "undone";
}

/** Makes up the times that the filters select: as a period if a heal can express them, and otherwise row by row. */
function MakeUpButton({ selection, rows }: { selection: Selection<Fire>; rows: Fire[] }) {
  const times = timesOfFilter();
  if (times !== undefined) {
    const [from, to] = [parseTime(param("from"), clusterTime()), parseTime(param("to"), clusterTime())];
    return <ActionButton action={healPeriod(jobFilter(), filterText(), zoneFor(), { from, to, times })} />;
  }
  if (!selection.offered || healRows(rows).targets.length === 0) return null;
  return <button onClick={selection.selectAll}>{t("Select all to make up")}</button>;
}

/** The outcome of every due time. */
export function Ledger() {
  const filter = {
    ...jobFilter(),
    ...Object.fromEntries(["outcome", "reason", "from", "to"].map((name) => [name, param(name)])),
  };
  const fires = usePagedList<Fire>("/v1/fires", filter, { on: ["fire", "run"] });
  const selection = useSelection(fires, fires.address, keyOf);
  const actions = (
    <>
      <BulkActions selection={selection} actions={[healRows(selection.rows)]} />
      {selection.rows.length === 0 && <MakeUpButton selection={selection} rows={fires.rows ?? []} />}
      <Export address={fires.address} format={csv} />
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
