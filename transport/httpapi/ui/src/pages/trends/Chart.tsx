// A bar chart of durations above a strip of results. Each period is a link, so it is made of elements instead of a canvas.

import { useState } from "preact/hooks";
import type { Trend, TrendDay } from "../../api/schema";
import { lookOf } from "../../components/states";
import { millis } from "../../components/Time";
import { t, word } from "../../i18n/i18n";
import { dayText, durationText } from "../../time/format";
import { ticksOf } from "../../time/ticks";
import { knownZone, wallText } from "../../time/wallclock";
import { lengthOf } from "./Change";
import { ceilingOf, placeOf, results, runsPage, summaryOf } from "./periods";

export interface SeriesProps {
  trend: Trend;
  /** The periods of the job, or of one of its tasks. */
  periods: TrendDay[];
}

function extentOf(trend: Trend, { from, to }: TrendDay) {
  const left = placeOf(trend, millis(from));
  return { left: `${left}%`, width: `${placeOf(trend, millis(to)) - left}%` };
}

const heightOf = (duration: string | undefined, ceiling: number) => `${Math.min(lengthOf(duration) / ceiling, 1) * 100}%`;

function Bar({ period, ceiling }: { period: TrendDay; ceiling: number }) {
  return (
    <>
      <span class="trend-durations">
        {period.longest && <span class="trend-longest" style={{ height: heightOf(period.longest, ceiling) }} />}
        {period.median && <span class="trend-median" style={{ height: heightOf(period.median, ceiling) }} />}
      </span>
      <span class="trend-results">
        {results.map(
          (result) =>
            period[result] > 0 && <span key={result} class={lookOf(result).tone} style={{ flexGrow: period[result] }} />,
        )}
      </span>
    </>
  );
}

function TimeAxis({ trend }: { trend: Trend }) {
  const zone = knownZone(trend.timezone);
  const ticks = ticksOf(millis(trend.from), millis(trend.to), zone, innerWidth < 760 ? 3 : 9);
  return (
    <div class="trend-times" aria-hidden>
      {ticks
        .filter(({ time }) => placeOf(trend, time) < 90)
        .map(({ time, unit }) => (
          <span key={time} style={{ left: `${placeOf(trend, time)}%` }}>
            {unit === "minute" ? wallText(time, zone).slice(11, 16) : dayText(time, zone)}
          </span>
        ))}
    </div>
  );
}

function Legend() {
  return (
    <ul class="legend" aria-label={t("Legend")}>
      <li>
        <span class="swatch trend-median" /> {t("Median of successes")}
      </li>
      <li>
        <span class="swatch trend-longest" /> {t("Longest")}
      </li>
      {results.map((result) => (
        <li key={result}>
          <span class={`swatch trend-result ${lookOf(result).tone}`} /> {word(result)}
        </li>
      ))}
    </ul>
  );
}

/** The chart is one tab stop. The arrow keys, Home and End move between its periods. */
export function Chart({ trend, periods, label }: SeriesProps & { label: string }) {
  const [pointed, point] = useState<TrendDay["from"]>();
  const current = periods.find(({ from }) => from === pointed) ?? periods.at(-1);
  const ceiling = ceilingOf(periods);
  const onKeyDown = (event: KeyboardEvent & { currentTarget: HTMLElement }) => {
    const links = [...event.currentTarget.querySelectorAll("a")];
    const at = links.findIndex((link) => link === event.target);
    const targets: Record<string, number> = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: links.length - 1 };
    const target = targets[event.key];
    if (target === undefined || event.altKey) return;
    event.preventDefault();
    links[target]?.focus();
  };
  return (
    <div class="trend-chart">
      <div class="trend-scale" aria-hidden>
        <span>{durationText(ceiling)}</span>
        <span>{durationText(ceiling / 2)}</span>
        <span>0</span>
      </div>
      <div class="trend-plot" role="group" aria-label={label} onKeyDown={onKeyDown}>
        {periods.map((period) => (
          <a
            key={period.from}
            href={runsPage(trend, period)}
            style={extentOf(trend, period)}
            aria-label={summaryOf(trend, period)}
            tabIndex={period === current ? 0 : -1}
            onFocus={() => point(period.from)}
            onPointerEnter={() => point(period.from)}
          >
            <Bar period={period} ceiling={ceiling} />
          </a>
        ))}
      </div>
      <TimeAxis trend={trend} />
      <div class="trend-foot">
        <span class="trend-readout">{current && summaryOf(trend, current)}</span>
        <Legend />
      </div>
    </div>
  );
}

/** A chart for a row of a table. It is decoration: the row has the numbers, and links to the full chart. */
export function SmallChart({ trend, periods }: SeriesProps) {
  const ceiling = Math.max(1, ...periods.map(({ median }) => lengthOf(median)));
  const bar = (period: TrendDay, bottom: number, height: number) => {
    const left = placeOf(trend, millis(period.from));
    return `M${left} ${bottom}v${-height}h${(placeOf(trend, millis(period.to)) - left) * 0.8}v${height}z`;
  };
  return (
    <svg class="trend-small" viewBox="0 0 100 24" preserveAspectRatio="none" aria-hidden="true">
      <path d={periods.map((period) => bar(period, 20, (lengthOf(period.median) / ceiling) * 20)).join("")} />
      <path class="bad" d={periods.map((period) => (period.failed > 0 ? bar(period, 24, 3) : "")).join("")} />
    </svg>
  );
}
