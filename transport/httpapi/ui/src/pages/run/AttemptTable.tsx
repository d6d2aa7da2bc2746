import { useCallback, useMemo, useState } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { NodeList, Run } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Icon } from "../../components/Icon";
import { NodeLinks, RunLink } from "../../components/Links";
import { lookOf } from "../../components/states";
import { Table, Unseen, type Column } from "../../components/Table";
import { Elapsed, millis, None } from "../../components/Time";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { now } from "../../time/clock";
import { durationText } from "../../time/format";
import { jobId, url } from "../../urls";
import { shareOf, type Span } from "../timeline/span";
import { hasLog, type Try } from "./attempts";
import { maxLogs, showing } from "./Logs";
import { TaskProgress } from "./TaskProgress";

function Bar({ one: { attempt, state }, span }: { one: Try; span: Span }) {
  if (!attempt?.started_at) return null;
  const percent = (time: number) => Math.min(Math.max(shareOf(time, span), 0), 1) * 100;
  const [left, right] = [percent(millis(attempt.started_at)), percent(millis(attempt.ended_at) || span.to)];
  return (
    <div class="gantt">
      <span class={lookOf(state).tone} style={{ left: `${left}%`, width: `${right - left}%` }} />
    </div>
  );
}

function whyOf({ task, why }: Try): string {
  const unmet = task.state === "waiting" ? task.depends_on : undefined;
  return why || (unmet?.length ? t("after {job}", { job: unmet.slice(0, 5).join(", ") + (unmet.length > 5 ? ", …" : "") }) : "");
}

/** A long table pushes the logs below the edge of the window. */
const revealLogs = () => document.querySelector(".logs")?.scrollIntoView({ block: "nearest" });

/** The API takes this many IDs in one request. */
const maxIds = 100;

/** The names of nodes by ID. If the attempts are on too many nodes, it covers the rows from `first` to `last`. */
function useNodeNames(tries: Try[], first: number, last: number): Map<string, string> {
  const idsOf = (rows: Try[]) => [...new Set(rows.flatMap(({ attempt }) => attempt?.node || []))];
  const all = useMemo(() => idsOf(tries), [tries]);
  const ids = all.length > maxIds ? idsOf(tries.slice(first, last + 1)).slice(0, maxIds) : all;
  const nodes = useQuery<NodeList>(ids.length > 0 ? url("/v1/nodes", { id: [...ids].sort().join() }) : null, { on: ["node"] });
  return new Map(nodes.data?.items.map(({ id, name }) => [id, name]));
}

/** Every attempt of a run on one axis, with its node and the reason for where it stands. */
export function AttemptTable({ run, tries, shown }: { run: Run; tries: Try[]; shown: Try[] }) {
  const [[first, last], setRange] = useState([0, maxIds]);
  const onRange = useCallback((first: number, last: number) => setRange([first, last]), []);
  const names = useNodeNames(tries, first, last);
  const from = useMemo(
    () => tries.reduce((least, one) => Math.min(least, millis(one.attempt?.started_at) || Infinity), Infinity),
    [tries],
  );
  const span = { from, to: Math.max(millis(run.ended_at) || now.value, from + 1) };
  const axis = from < Infinity && (
    <span class="gantt-axis">
      <span>0</span>
      <span>{durationText(span.to - from)}</span>
    </span>
  );
  const hasCalls = useMemo(() => tries.some(({ attempt }) => attempt?.call), [tries]);
  const columns: Column<Try>[] = [
    {
      title: t("Task"),
      share: 22,
      cell: (one) => (
        <a href={showing([one])} onClick={revealLogs} title={one.name} aria-current={shown.includes(one) || undefined}>
          {one.name} {one.attempt && <span class="muted">#{one.attempt.number}</span>}
        </a>
      ),
    },
    { title: t("State"), width: 164, cell: ({ state }) => <Badge state={state} /> },
    {
      title: hasCalls ? t("Executor or node") : t("Node"),
      width: hasCalls ? 190 : 100,
      show: "minor",
      cell: ({ attempt }) =>
        attempt?.call?.executor ? (
          <a href={url("/ui/executors", { ns: run.namespace, app: attempt.call.app })} title={attempt.call.executor}>
            {attempt.call.executor.replace(/^http:\/\/|\/$/g, "")}
          </a>
        ) : (
          <NodeLinks names={[names.get(attempt?.node ?? "")]} />
        ),
    },
    { title: t("Timeline"), show: "minor", head: axis || undefined, cell: (one) => <Bar one={one} span={span} /> },
    {
      title: t("Duration"),
      width: 84,
      show: "minor",
      cell: ({ attempt }) =>
        attempt?.outcome && !attempt.ended_at ? <None /> : <Elapsed from={attempt?.started_at} to={attempt?.ended_at} />,
    },
    {
      title: t("Details"),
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
      tall
      columns={columns}
      rows={tries}
      onRange={onRange}
      keyOf={({ key }) => key}
      isCurrent={(one) => shown.includes(one)}
      empty=""
    />
  );
}
