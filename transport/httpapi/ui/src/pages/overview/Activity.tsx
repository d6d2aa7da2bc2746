import { useQuery } from "../../api/query";
import type { Forecast, Summary } from "../../api/schema";
import { Badge } from "../../components/Badge";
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

const zoomTo = ({ from, to }: Span) => url("/ui/timeline", { from: utcText(from), to: utcText(to) });

const sum = (counts: number[] = []) => counts.reduce((all, n) => all + n, 0);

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
  const address = url("/v1/upcoming", { namespace: "*", within: window, step: `${length / 60}ms`, limit: 3 });
  const future = useQuery<Forecast>(address, { on: ["job", "node", "pool"], every: 20_000 });
  const bins = future.data?.bins;
  const marks = [...(summary ? pastBins(summary.bins, spanOf(summary)) : []), ...(bins ? futureBins(bins, bins.counts) : [])];
  const lanes: Lane[] = [{ key: t("All jobs"), kind: "group", keptFrom: 0, marks }];
  const span = { from: now.value - length, to: now.value + length };
  const ledger = (outcome?: string) => url("/ui/ledger", { outcome, from: `-${window}` });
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
        <a href={ledger()}>{t("{n} were due", { n: sum(summary?.bins.all) })}</a>
        <a href={ledger("failed")}>{t("{n} failed", { n: sum(summary?.bins.failed) })}</a>
        <a href={ledger("skipped")}>{t("{n} skipped", { n: sum(summary?.bins.skipped) })}</a>
        <a href={url("/ui/timeline", { from: `-${window}`, to: window })}>
          {t("{n} upcoming", { n: future.data?.future?.times ?? 0 })}
        </a>
        <Legend bars states={["ran", "in_progress", "failed", "skipped", "skipped_as_planned", "due"]} />
      </div>
      {param("table") && <MarkTable lanes={lanes} span={span} zoomTo={zoomTo} />}
      <Foreseen forecast={future.data} />
    </Card>
  );
}
