import { useQuery } from "../../api/query";
import type { Forecast, LedgerCount, Summary } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { chosenNamespace } from "../../components/Filters";
import { Icon } from "../../components/Icon";
import { Incomplete } from "../../components/Incomplete";
import { JobLink } from "../../components/Links";
import { Card, Failure } from "../../components/Page";
import { isPlanned } from "../../components/states";
import { Time } from "../../components/Time";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import { now } from "../../time/clock";
import { durationText } from "../../time/format";
import { parseDuration, utcText } from "../../time/wallclock";
import { zoneFor } from "../../time/zone";
import { jobId, url } from "../../urls";
import { futureBins, pastBins, spanOf, type Lane } from "../timeline/marks";
import { MarkTable, markTarget } from "../timeline/MarkTable";
import { Legend, Plot } from "../timeline/Plot";
import type { Span } from "../timeline/span";

const zoomTo = ({ from, to }: Span) => url("/ui/timeline", { ns: chosenNamespace(), from: utcText(from), to: utcText(to) });

/** A number of scheduled times. One row of the ledger can stand for many times, and the link then counts the rows. */
function LedgerLink({ to, rows, times, text }: LedgerCount & { to: string; text: string }) {
  if (rows === times) return <a href={to}>{text}</a>;
  return (
    <span>
      {text} (<a href={to}>{t("{n} row|{n} rows", { n: rows })}</a>)
    </span>
  );
}

/** Each number links to the rows that it has counted, so the links have the exact range of the summary. */
function Counts({ summary: { from, to, due, skipped, failed_runs: failed } }: { summary: Summary }) {
  const period = { ns: chosenNamespace(), from, to };
  return (
    <>
      <LedgerLink {...due} to={url("/ui/ledger", period)} text={t("{n} were due", { n: due.times })} />
      <a href={url("/ui/runs", { failure_group: "any", by: "ended", ...period })}>{t("{n} failed", { n: failed })}</a>
      <LedgerLink
        {...skipped}
        to={url("/ui/ledger", { outcome: "skipped", ...period })}
        text={t("{n} skipped", { n: skipped.times })}
      />
    </>
  );
}

/** Times to come that would wait or be skipped although that is not intended. */
function Foreseen({ forecast }: { forecast?: Forecast }) {
  const troubled =
    forecast?.future?.items.filter(
      (due) => due.verdict !== "runs" && due.cause?.kind !== "paused" && !isPlanned(due.cause?.kind),
    ) ?? [];
  if (troubled.length === 0) return null;
  return (
    <ul class="list foreseen" aria-label={t("Expected problems")}>
      {troubled.map((due) => (
        <li key={jobId(due.job)}>
          <Badge state={due.verdict === "skipped" ? "will_skip" : due.verdict} />
          <JobLink id={jobId(due.job)} />
          <Time at={due.at} job={jobId(due.job)} />
          <span class="muted clip">
            <Words cause={due.cause} job={jobId(due.job)} />
          </span>
        </li>
      ))}
    </ul>
  );
}

/** How a window up to now went, and what is due in as long again. */
export function Activity({ summary, window }: { summary?: Summary; window: string }) {
  const length = parseDuration(window);
  const address = url("/v1/upcoming", {
    namespace: chosenNamespace() || "*",
    within: window,
    step: `${length / 60}ms`,
    limit: 3,
  });
  const future = useQuery<Forecast>(address, { on: ["job", "node", "pool"], every: 20_000 });
  const bins = future.data?.bins;
  const marks = [...(summary ? pastBins(summary.bins, spanOf(summary)) : []), ...(bins ? futureBins(bins, bins.counts) : [])];
  const lanes: Lane[] = [{ key: t("All jobs"), kind: "group", keptFrom: 0, marks }];
  const span = { from: now.value - length, to: now.value + length };
  const table = (
    <button aria-pressed={param("table") !== ""} onClick={() => navigate(withParams({ table: param("table") ? null : 1 }))}>
      <Icon name="jobs" />
      {t("Table")}
    </button>
  );
  return (
    <Card title={t("Past and next {duration}", { duration: durationText(length) })} actions={table} class="activity">
      <Failure of={future} />
      <Incomplete of={summary} />
      <Plot
        label={t("Chart of all jobs over time. The table shows the same data.")}
        lanes={lanes}
        laneHeight={88}
        span={span}
        zone={zoneFor()}
        axis
        onOpen={(mark) => navigate(markTarget(mark, zoomTo))}
      />
      <div class="card-foot">
        {summary && <Counts summary={summary} />}
        <span class="muted">{t("{n} upcoming", { n: future.data?.future?.times ?? 0 })}</span>
        <a href={url("/ui/timeline", { ns: chosenNamespace(), from: `-${window}`, to: window })}>{t("Timeline")}</a>
        <Legend bars states={["ran", "in_progress", "failed", "skipped", "skipped_as_planned", "due"]} />
      </div>
      {param("table") && <MarkTable lanes={lanes} span={span} zoomTo={zoomTo} />}
      <Foreseen forecast={future.data} />
    </Card>
  );
}
