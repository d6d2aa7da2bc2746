import { useCallback, useEffect, useMemo, useRef, useState } from "preact/hooks";
import { jobFilter } from "../../components/Filters";
import { Icon } from "../../components/Icon";
import { PastJobLink } from "../../components/Links";
import { useNameWidth } from "../../components/nameWidth";
import { Empty, Failure, Loading } from "../../components/Page";
import { maxRows, useRange, useRowInAddress, useRows } from "../../components/viewport";
import { t } from "../../i18n/i18n";
import { navigate, numberParam, param, replaceParams, withParams } from "../../router";
import { zoneFor, zoneSuffix } from "../../time/zone";
import { jobLabel, nodePage } from "../../urls";
import { NoJobs } from "../Jobs";
import { useLanes, type Lanes, type Period } from "./lanes";
import type { Lane, Mark } from "./marks";
import { MarkTable, markTarget } from "./MarkTable";
import { Plot } from "./Plot";
import type { Span } from "./span";

/** As in timeline.css. */
const laneHeight = 32;
const summaryHeight = 48;

/** The lanes of the address: jobs, or groups of which one may be open, with its jobs below it. */
function useTree(
  period: Period,
  first: number,
  last: number,
): Omit<Lanes, "find" | "current"> & { groupAt: (index: number) => number } {
  const [filter, group] = [jobFilter(), param("group") || "job"];
  const [key, at] = [param("open"), group === "job" ? -1 : param("open") ? numberParam("at") : Infinity];
  const within = group === "ns" ? { namespace: key } : { label: [...filter.label, `${group.slice("label:".length)}=${key}`] };
  const jobsFilter = group === "job" ? filter : key ? { ...filter, ...within } : null;
  const jobs = useLanes(jobsFilter, "job", period, Math.max(first - at - 1, 0), Math.max(last - at - 1, 0));
  const inserted = jobs.total ?? 0;
  const groupAt = (index: number) => (index <= at ? index : Math.max(index - inserted, at));
  const groups = useLanes(group === "job" || group === "label:" ? null : filter, group, period, groupAt(first), groupAt(last));
  // Groups come and go, so the place that the address has for the open one is only where to look first.
  const found = groups.find(key);
  const misplaced =
    key !== "" &&
    group !== "job" &&
    groups.current &&
    found !== at &&
    (groups.at(at) !== undefined || at >= (groups.total ?? Infinity));
  useEffect(() => {
    if (misplaced) replaceParams(found === undefined ? { open: null, at: null } : { at: found });
  }, [misplaced, found]);
  if (group === "job") return { ...jobs, groupAt };
  return {
    groupAt,
    total: group === "label:" ? 0 : groups.total && groups.total + inserted,
    at: (index) => (index > at && index <= at + inserted ? jobs.at(index - at - 1) : groups.at(groupAt(index))),
    answers: [...groups.answers, ...jobs.answers],
  };
}

/** `place` is that of a group among the groups. */
function LaneLabel({ lane, place }: { lane: Lane; place: number }) {
  if (lane.kind === "job") return <PastJobLink id={lane.key} />;
  if (param("group") === "node") return <a href={nodePage(lane.key)}>{lane.key}</a>;
  if (lane.key === "") return <span class="muted">{t("(none)")}</span>;
  const open = param("open") === lane.key;
  return (
    <button
      class="plain"
      title={lane.key}
      aria-expanded={open}
      onClick={() => navigate(withParams(open ? { open: null, at: null } : { open: lane.key, at: place }))}
    >
      <Icon name={open ? "down" : "right"} />
      <span>{lane.key}</span>
    </button>
  );
}

interface Props {
  /** What is fetched, and what is drawn. */
  period: Period;
  span: Span;
  onSpan: (change: (span: Span) => Span) => void;
  zoomTo: (span: Span) => string;
}

/** The axis with all jobs as heat, the lanes that scroll below it, and their table. */
export function Board({ period, span, onSpan, zoomTo }: Props) {
  const scroller = useRef<HTMLDivElement>(null);
  const [wanted, setWanted] = useState({ first: numberParam("row"), last: numberParam("row") + 30 });
  const tree = useTree(period, wanted.first, wanted.last);
  const all = useLanes(jobFilter(), "all", period, 0, 1);
  const count = Math.min(tree.total ?? 0, maxRows);
  const inSight = useRows(scroller, count, laneHeight);
  const { top, bottom, first, last } = inSight;
  useRowInAddress(inSight, count);
  const onRange = useCallback((first: number, last: number) => setWanted({ first, last }), []);
  useRange(inSight, onRange);

  const lanes = Array.from({ length: last - first }, (_, i) => tree.at(first + i));
  const nameWidth = useNameWidth(lanes, (lane) => jobLabel(lane?.key ?? ""));
  const summary = all.at(0);
  const summaryLanes = useMemo(() => [summary], [summary]); // scrolling does not draw the axis again
  const zone = zoneFor(count === 1 && lanes[0]?.kind === "job" ? lanes[0].key : undefined);
  const plot = { span, zone, onSpan, onOpen: (mark: Mark) => navigate(markTarget(mark, zoomTo)) };
  const grouped = (param("group") || "job") !== "job";
  return (
    <>
      <Failure of={[...tree.answers, ...all.answers].find((answer) => answer.error) ?? {}} />
      <div class="board">
        <div class="timeline" style={{ "--names": `${nameWidth}px` }}>
          <div class="axis">
            <div class="labels">
              <small>{zoneSuffix(zone)}</small>
              <strong>{t("All jobs")}</strong>
            </div>
            <Plot
              {...plot}
              label={t("Chart of all jobs over time. The table shows the same data.")}
              lanes={summaryLanes}
              laneHeight={summaryHeight}
              axis
            />
          </div>
          <div class="lanes" ref={scroller} tabIndex={0} role="group" aria-label={t("Rows")}>
            <div style={{ height: `${count * laneHeight}px` }}>
              <div class="window" style={{ top: `${first * laneHeight}px` }}>
                <div class="labels">
                  {lanes.map((lane, i) => (
                    <div key={first + i} data-row aria-busy={!lane} class={grouped && lane?.kind === "job" ? "nested" : ""}>
                      {lane && <LaneLabel lane={lane} place={tree.groupAt(first + i)} />}
                    </div>
                  ))}
                </div>
                <Plot
                  {...plot}
                  label={t("Chart of each row over time. The table shows the same data.")}
                  lanes={lanes}
                  laneHeight={laneHeight}
                />
              </div>
            </div>
            {tree.total === undefined && !tree.answers[0]?.error && <Loading />}
            {tree.total === 0 && <Empty>{param("group") === "label:" ? t("Enter the label to group by.") : <NoJobs />}</Empty>}
          </div>
        </div>
        {param("table") && (
          <MarkTable
            lanes={[...lanes.slice(top - first, bottom - first), summary && { ...summary, key: t("All jobs") }]}
            span={span}
            zoomTo={zoomTo}
          />
        )}
      </div>
    </>
  );
}
