import { useQuery, type Answer } from "../../api/query";
import type { Top, TopShard } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { JobName, NodeLinks } from "../../components/Links";
import { Card, Failure, Notice } from "../../components/Page";
import { Table, type Column } from "../../components/Table";
import { Elapsed } from "../../components/Time";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { jobId, runPage, url, type Params } from "../../urls";
import { AttemptName } from "../run/AttemptName";

type Row = TopShard & { state: string };

const taskOf = ({ task, shard, shards }: Row) => (shards > 1 ? `${task}/${shard}` : task);
const pageOf = ({ run_id: run, task, shard }: Row) => runPage(run, { task, shard });

const columns = (): Column<Row>[] => [
  {
    title: t("Job"),
    least: 150,
    cell: (row) => (
      <a class="name" href={pageOf(row)} title={jobId(row)}>
        <JobName id={jobId(row)} />
      </a>
    ),
  },
  { title: t("State"), width: 110, cell: (row) => <Badge state={row.state} /> },
  { title: t("Task"), least: 150, cell: (row) => <AttemptName name={taskOf(row)} /> },
  { title: t("Duration"), width: 80, show: "minor", cell: (row) => <Elapsed from={row.since} /> },
  {
    title: t("Node, or reason for waiting"),
    least: 150,
    cell: (row) =>
      row.waiting ? <Words cause={row.waiting_cause} text={row.waiting} job={jobId(row)} /> : <NodeLinks names={[row.node]} />,
  },
];

/** Reads the tasks that wait and run. */
export const useTop = (filter: Params) => useQuery<Top>(url("/v1/top", filter), { on: ["run"], every: 2000 });

/** The largest limit that the API allows. */
export const maxTasks = 1000;

export const Work = ({ node }: { node: string }) => <CurrentTasks answer={useTop({ node, limit: maxTasks })} />;

interface TableProps {
  answer: Answer<Top>;
  states: readonly ("waiting" | "running")[];
  main?: boolean;
}

export function TaskTable({ answer, states, main }: TableProps) {
  const top = answer.data;
  const rows = top && states.flatMap((state) => top[state].map((row) => ({ ...row, state })));
  const isPartial = top?.truncated === true || states.some((state) => top && top[`${state}_total`] > top[state].length);
  return (
    <>
      <Failure of={answer} />
      <Table
        main={main}
        label={t("Current tasks")}
        columns={columns()}
        rows={rows ?? (answer.error && [])}
        keyOf={(row) => `${row.run_id} ${row.task} ${row.shard}`}
        empty={states.length > 1 ? t("No task is running or waiting.") : t("Nothing matches.")}
      />
      {rows && isPartial && (
        <Notice tone="info">{t("These are the first {n} rows. Filter to see the others.", { n: rows.length })}</Notice>
      )}
    </>
  );
}

export function CurrentTasks({ answer }: { answer: Answer<Top> }) {
  const top = answer.data;
  const totals = top && t("{running} running · {waiting} waiting", { running: top.running_total, waiting: top.waiting_total });
  return (
    <Card title={t("Current tasks")} actions={<span class="muted">{totals}</span>} class="work">
      <TaskTable answer={answer} states={["waiting", "running"]} />
    </Card>
  );
}
