import { ActionButton, BulkActions } from "../../actions/ActionDialog";
import { runCommand } from "../../actions/command";
import { drain, putInUse } from "../../actions/nodes";
import type { Right } from "../../api/identity";
import { useQuery, type Freshness } from "../../api/query";
import type { Node, NodeList, NodeSummary } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Filters, jobFilter, TextFilter, WordFilter } from "../../components/Filters";
import { Meter } from "../../components/Meter";
import { Card, Failure, Notice, Page } from "../../components/Page";
import { useSelection } from "../../components/selection";
import { Table, type Column } from "../../components/Table";
import { millis, None } from "../../components/Time";
import { count, t } from "../../i18n/i18n";
import { param, withParams } from "../../router";
import { clusterTime } from "../../time/clock";
import { durationText } from "../../time/format";
import { parseDuration } from "../../time/wallclock";
import { nodePage, url, type Params } from "../../urls";
import { RoundTrips } from "./RoundTrips";
import { WorkerTotals } from "./WorkerTotals";

/** Health, load and leases are the leader's, and in no event. */
export const live: Freshness = { on: ["node", "leader"], every: 1000 };

export const useSummary = (filter: Params = {}) =>
  useQuery<NodeSummary>(url("/v1/nodes/summary", filter), { on: ["node"], every: 3000 });

export const readyIn = (summary?: NodeSummary) => summary && summary.servers.ready_for_jobs + summary.workers.ready_for_jobs;

export const roleOf = (node: Node) =>
  node.worker ? t("worker") : node.leader ? t("leader") : node.voter ? t("voter") : t("non-voter");

export const placeOf = ({ region, zone }: Node) => [region, zone].filter(Boolean).join(" / ");

/** The right to start work, as of the answer. */
export function Lease({ node }: { node: Node }) {
  if (!node.lease_until) return <None />;
  const left = millis(node.lease_until) - clusterTime();
  return left > 0 ? <span class="ticking">{durationText(left)}</span> : <Badge state="down">{t("expired")}</Badge>;
}

export function ClockOffset({ node }: { node: Node }) {
  const offset = parseDuration(node.clock_offset ?? "");
  return Number.isNaN(offset) ? <None /> : <span class="ticking">{(offset <= -0.5 ? "−" : "+") + durationText(offset)}</span>;
}

/** The reserved weight and the capacity of a node, unless it is a server that runs no jobs. */
export const Load = ({ node }: { node: Node }) =>
  node.no_jobs ? <>{t("no jobs")}</> : <Meter used={node.load} limit={node.capacity} />;

export function Share({ total = 0, available = 0 }: { total?: number; available?: number }) {
  return total ? (
    <Meter used={total - available} limit={total} text={`${Math.round((1 - available / total) * 100)}%`} />
  ) : (
    <None />
  );
}

/** Why a node is faulty, or would be if enough others were left. */
export function Fault({ node: { name, fault, set_status: status, measured } }: { node: Node }) {
  if (!fault || (status !== "faulty" && !measured?.probe?.error)) return null;
  return <Notice tone="bad">{t("Tasks fail to start on node {node}: {why}", { node: name, why: fault.reason })}</Notice>;
}

const columns = (): Column<Node>[] => [
  {
    title: t("Node"),
    cell: ({ name }) => (
      <a class="name" href={nodePage(name)} title={name}>
        {name}
      </a>
    ),
  },
  { title: t("Status"), width: 130, cell: (node) => <Badge state={node.status} /> },
  { title: t("Role"), width: 84, cell: (node) => (node.leader ? <strong>{roleOf(node)}</strong> : roleOf(node)) },
  { title: t("Load"), width: 180, cell: (node) => <Load node={node} /> },
  { title: t("Running"), width: 80, show: "minor", cell: (node) => count(node.running) },
  {
    title: t("Memory"),
    width: 150,
    show: "wide",
    cell: ({ measured: m }) => <Share total={m?.memory_total} available={m?.memory_available} />,
  },
  {
    title: t("Disk"),
    width: 150,
    show: "wide",
    cell: ({ measured: m }) => <Share total={m?.disk_total} available={m?.disk_available} />,
  },
  { title: t("Lease"), width: 116, show: "minor", cell: (node) => <Lease node={node} /> },
  { title: t("Clock"), width: 90, show: "wide", cell: (node) => <ClockOffset node={node} /> },
  { title: t("Region"), show: "minor", cell: (node) => placeOf(node) || <None /> },
  { title: t("Version"), show: "minor", cell: ({ version }) => <span title={version}>{version}</span> },
];

const serverList = "/v1/nodes?role=server&per_page=1000";
/** The rights to drain the selected nodes, and to run a command on them. */
const nodeRights: Right[] = [{ to: "administer" }, { to: "apply" }];

const pageSize = 100;
const statuses = ["ready", "suspect,down", "faulty", "draining", "maintenance", "standby", "left"];

/** One page of the workers that match the filters in the address. */
function Workers({ summary }: { summary: NodeSummary }) {
  const { q, label } = jobFilter();
  const filter = { q, label, region: param("region").trim(), state: param("state") };
  const matching = useSummary(filter).data?.workers;
  const address = url("/v1/nodes", { role: "worker", ...filter, page_token: param("page"), per_page: pageSize });
  const workers = useQuery<NodeList>(address, live);
  const selection = useSelection(workers, address, ({ name }) => name, nodeRights);
  const next = workers.data?.next_page_token;
  const shown = workers.data?.items.length ?? 0;
  return (
    <Card
      title={t("Workers")}
      class="workers"
      actions={
        <>
          <BulkActions selection={selection} actions={[drain(selection.rows, readyIn(summary)), putInUse(selection.rows)]} />
          {selection.rows.length > 0 && <ActionButton action={runCommand(selection.rows.map(({ name }) => name))} />}
        </>
      }
    >
      <Filters>
        <TextFilter name="q" label={t("Filter by name")} main />
        <TextFilter name="region" label={t("Region")} />
        <TextFilter name="label" label={t("Label: key=value")} />
        <WordFilter name="state" label={t("Status")} all={t("Any state")} words={statuses} />
      </Filters>
      <Failure of={workers} />
      <Table
        key={address} // another page or filter is shown from its top
        label={t("Workers")}
        columns={columns().filter(({ title }) => title !== t("Role"))}
        rows={workers.data?.items ?? (workers.error && [])}
        outdated={workers.of !== address}
        keyOf={({ name }) => name}
        selection={selection}
        empty={t("No worker matches.")}
      />
      <div class="pager">
        {shown > 0 && matching && (
          <span>
            {t("Showing {shown} of {n} worker|Showing {shown} of {n} workers", { shown, n: matching.nodes + matching.left })}
          </span>
        )}
        {next && <a href={withParams({ page: next })}>{t("Next page")}</a>}
        {param("page") && <a href={withParams({ page: null })}>{t("First page")}</a>}
      </div>
    </Card>
  );
}

export function Nodes() {
  const servers = useQuery<NodeList>(serverList, live);
  const summary = useSummary().data;
  const selection = useSelection(servers, serverList, ({ name }) => name, nodeRights);
  return (
    <Page
      title={t("Nodes")}
      actions={
        <>
          <BulkActions selection={selection} actions={[drain(selection.rows, readyIn(summary)), putInUse(selection.rows)]} />
          <ActionButton action={runCommand(selection.rows.map(({ name }) => name))} />
        </>
      }
    >
      <Failure of={servers} />
      {servers.data?.items.map((node) => (
        <Fault key={node.id} node={node} />
      ))}
      <Table
        label={t("Nodes")}
        columns={columns()}
        rows={servers.data?.items ?? (servers.error && [])}
        keyOf={({ name }) => name}
        selection={selection}
        empty=""
      />
      {summary && summary.workers.nodes + summary.workers.left > 0 && (
        <>
          <WorkerTotals summary={summary} />
          <Workers summary={summary} />
        </>
      )}
      <RoundTrips />
    </Page>
  );
}
