import { useQuery, type Answer } from "../../api/query";
import type { Top, TopShard } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { JobName, NodeLinks } from "../../components/Links";
import { Card, Failure } from "../../components/Page";
import { Table, type Column } from "../../components/Table";
import { Elapsed } from "../../components/Time";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { jobId, runPage, url } from "../../urls";

type Row = TopShard & { state: string };

const columns = (): Column<Row>[] => [
  {
    title: t("Task"),
    cell: (row) => (
      <a href={runPage(row.run_id, { task: row.task, shard: row.shard })} title={`${jobId(row)} ${row.task}`}>
        <JobName id={jobId(row)} /> · {row.task}
        {row.shards > 1 && `/${row.shard}`}
      </a>
    ),
  },
  { title: t("State"), width: 110, cell: (row) => <Badge state={row.state} /> },
  { title: t("Duration"), width: 90, cell: (row) => <Elapsed from={row.since} /> },
  {
    title: t("Node, or reason for waiting"),
    cell: (row) =>
      row.waiting ? <Words cause={row.waiting_cause} text={row.waiting} job={jobId(row)} /> : <NodeLinks names={[row.node]} />,
  },
];

/** Reads the tasks that wait and run, in the cluster or on one node. */
export const useTop = (node?: string) =>
  useQuery<Top>(url("/v1/top", { node, limit: node ? 1000 : 100 }), { on: ["run"], every: 2000 });

export const Work = ({ node }: { node: string }) => <CurrentTasks answer={useTop(node)} />;

export function CurrentTasks({ answer }: { answer: Answer<Top> }) {
  const top = answer.data;
  const rows = top && [
    ...top.waiting.map((row) => ({ ...row, state: "waiting" })),
    ...top.running.map((row) => ({ ...row, state: "running" })),
  ];
  const totals = top && t("{running} running · {waiting} waiting", { running: top.running_total, waiting: top.waiting_total });
  return (
    <Card title={t("Current tasks")} actions={<span class="muted">{totals}</span>} class="work">
      <Failure of={answer} />
      <Table
        label={t("Current tasks")}
        columns={columns()}
        rows={rows ?? (answer.error && [])}
        keyOf={(row) => `${row.run_id} ${row.task} ${row.shard}`}
        empty={t("No task is running or waiting.")}
      />
    </Card>
  );
}
