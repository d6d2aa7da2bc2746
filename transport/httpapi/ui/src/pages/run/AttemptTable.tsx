import { useCallback, useMemo, useState } from "preact/hooks";
import { isRunner } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { NodeList, Run } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Icon } from "../../components/Icon";
import { NodeLinks, RunLink } from "../../components/Links";
import { RunDuration } from "../../components/RunDuration";
import { lookOf } from "../../components/states";
import { SortLink, Table, Unseen, type Column } from "../../components/Table";
import { millis, None } from "../../components/Time";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { withParams } from "../../router";
import { now } from "../../time/clock";
import { durationText } from "../../time/format";
import { jobId, url } from "../../urls";
import { attemptLabel, AttemptName } from "./AttemptName";
import { hasLog, type Try } from "./attempts";
import { axisOf, type Period } from "./axis";
import type { Order } from "./choose";
import { maxLogs, revealLogs, showing } from "./Logs";
import { TaskProgress } from "./TaskProgress";

interface Axis {
  offsetOf: (time: number) => number;
  length: number;
}

function Bar({ one: { attempt, state }, axis }: { one: Try; axis: Axis }) {
  if (!attempt?.started_at) return null;
  const percent = (time: number) => Math.min(Math.max(axis.offsetOf(time) / axis.length, 0), 1) * 100;
  const [left, right] = [percent(millis(attempt.started_at)), percent(millis(attempt.ended_at) || Infinity)];
  return (
    <div class="gantt">
      <span class={lookOf(state).tone} style={{ left: `${left}%`, width: `${right - left}%` }} />
    </div>
  );
}

function periodOf({ attempt }: Try): Period[] {
  if (!attempt?.started_at) return [];
  const from = millis(attempt.started_at);
  return [{ from, to: millis(attempt.ended_at) || (attempt.outcome ? from : Infinity) }];
}

function whyOf({ task, why }: Try): string {
  const unmet = task.state === "waiting" ? task.depends_on : undefined;
  return why || (unmet?.length ? t("after {job}", { job: unmet.slice(0, 5).join(", ") + (unmet.length > 5 ? ", …" : "") }) : "");
}

/** A run with more rows scrolls its table, so that the log stays in sight. */
const maxUnscrolled = 24;

/** The API takes this many IDs in one request. */
const maxIds = 100;

/** The names of nodes by ID. If the attempts are on too many nodes, it covers the rows from `first` to `last`. */
function useNodeNames(tries: Try[], first: number, last: number): Map<string, string> {
  const idsOf = (rows: Try[]) => [...new Set(rows.flatMap(({ attempt }) => attempt?.node || []))];
  const all = useMemo(() => idsOf(tries), [tries]);
  const ids = all.length > maxIds ? idsOf(tries.slice(first, last + 1)).slice(0, maxIds) : all;
  const nodes = useQuery<NodeList>(ids.length > 0 && !isRunner() ? url("/v1/nodes", { id: [...ids].sort().join() }) : null, {
    on: ["node"],
  });
  return new Map(nodes.data?.items.map(({ id, name }) => [id, name]));
}

/** The heading of a column that sorts the rows by `by`. It is plain if the table has no `order`. */
function sorting(title: string, by: Order, order?: Order): Pick<Column<Try>, "title" | "head" | "sorted"> {
  const head = order && <SortLink href={withParams({ sort: by })}>{title}</SortLink>;
  return { title, head, sorted: order !== by ? undefined : by === "duration" ? "descending" : "ascending" };
}

interface Props {
  run: Run;
  /** All rows of the run, which determine the axis, and those to list. */
  tries: Try[];
  rows: Try[];
  order?: Order;
  /** The attempts whose logs are shown. */
  shown: Try[];
}

/** Attempts of a run on one axis, with their nodes and the reasons for their states. */
export function AttemptTable({ run, tries, rows, order, shown }: Props) {
  const [[first, last], setRange] = useState([0, maxIds]);
  const onRange = useCallback((first: number, last: number) => setRange([first, last]), []);
  const names = useNodeNames(rows, first, last);
  const periods = useMemo(() => tries.flatMap(periodOf), [tries]);
  const offsetOf = useMemo(() => axisOf(periods, run.retries ?? 0), [periods, run.retries]);
  const axis = { offsetOf, length: Math.max(offsetOf(millis(run.ended_at) || now.value), 1) };
  const axisLabels = periods.length > 0 && (
    <span class="gantt-axis">
      <span>0</span>
      <span>{durationText(axis.length)}</span>
    </span>
  );
  const hasCalls = useMemo(() => tries.some(({ attempt }) => attempt?.call), [tries]);
  const columns: Column<Try>[] = [
    {
      ...sorting(t("Task"), "shard", order),
      least: 200,
      text: ({ name, attempt }) => attemptLabel(name, attempt?.number),
      cell: (one) => (
        <a href={showing([one])} onClick={revealLogs} aria-current={shown.includes(one) || undefined}>
          <AttemptName name={one.name} number={one.attempt?.number} />
        </a>
      ),
    },
    { ...sorting(t("State"), "state", order), width: 164, cell: ({ state }) => <Badge state={state} /> },
    {
      ...sorting(hasCalls ? t("Executor or node") : t("Node"), "node", order),
      width: hasCalls ? 190 : 100,
      show: "minor",
      cell: ({ attempt, shard }) =>
        attempt?.call?.executor && !isRunner(run.namespace) ? (
          <a href={url("/ui/executors", { ns: run.namespace, app: attempt.call.app })} title={attempt.call.executor}>
            {attempt.call.executor.replace(/^http:\/\/|\/$/g, "")}
          </a>
        ) : (
          <NodeLinks
            names={[names.get(attempt?.node ?? "") ?? (attempt?.node === shard?.attempt.node ? shard?.node_name : undefined)]}
          />
        ),
    },
    { title: t("Timeline"), show: "minor", head: axisLabels || undefined, cell: (one) => <Bar one={one} axis={axis} /> },
    {
      ...sorting(t("Duration"), "duration", order),
      width: 96,
      show: "minor",
      cell: ({ attempt }) => (attempt?.outcome && !attempt.ended_at ? <None /> : <RunDuration run={attempt} />),
    },
    {
      title: t("Details"),
      least: 240,
      cell: (one) => {
        const progress = one.attempt === one.shard?.attempt && !one.shard?.waiting && one.shard?.progress;
        if (progress) return <TaskProgress progress={progress} />;
        const child = one.attempt === one.shard?.attempt && (one.shard?.child_run_id ?? one.task.child_run_id);
        const why = whyOf(one);
        return (
          <>
            {child && <RunLink id={child} />} {(why || !child) && <Words cause={one.cause} text={why} job={jobId(run)} />}
          </>
        );
      },
    },
    {
      title: t("Show this log beside the others"),
      head: <Unseen>{t("Show this log beside the others")}</Unseen>,
      width: 48,
      cell: (one) =>
        hasLog(one) &&
        !shown.includes(one) && (
          <a
            class="button icon-button plain pin"
            onClick={revealLogs}
            href={showing([...shown.slice(0, maxLogs - 1), one])}
            aria-label={t("Show this log beside the others")}
            title={t("Show this log beside the others")}
          >
            <Icon name="split" />
          </a>
        ),
    },
  ];
  return (
    <Table
      label={t("Attempts")}
      tall={tries.length <= maxUnscrolled}
      columns={columns}
      rows={rows}
      onRange={onRange}
      keyOf={({ key }) => key}
      isCurrent={(one) => shown.includes(one)}
      empty={t("No task or shard matches the filter.")}
    />
  );
}
