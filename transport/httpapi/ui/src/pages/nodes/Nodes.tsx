import { BulkActions } from "../../actions/ActionDialog";
import { drain, putInUse } from "../../actions/nodes";
import { useQuery } from "../../api/query";
import type { Node, NodeList } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Meter } from "../../components/Meter";
import { Failure, Notice, Page } from "../../components/Page";
import { useSelection } from "../../components/selection";
import { Table, type Column } from "../../components/Table";
import { millis, None } from "../../components/Time";
import { count, t } from "../../i18n/i18n";
import { clusterTime } from "../../time/clock";
import { durationText } from "../../time/format";
import { parseDuration } from "../../time/wallclock";
import { nodePage } from "../../urls";
import { RoundTrips } from "./RoundTrips";

/** Health, load and leases are the leader's, and in no event. */
export const useNodes = () => useQuery<NodeList>("/v1/nodes?per_page=1000", { on: ["node", "leader"], every: 1000 });

export const roleOf = (node: Node) => (node.leader ? t("leader") : node.voter ? t("voter") : t("no vote"));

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
  return <Notice tone="bad">{t("Starts fail on node {node}: {why}", { node: name, why: fault.reason })}</Notice>;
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
  { title: t("Load"), width: 180, cell: (node) => <Meter used={node.load} limit={node.capacity} /> },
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
  { title: t("Lease"), width: 100, show: "minor", cell: (node) => <Lease node={node} /> },
  { title: t("Clock"), width: 90, show: "wide", cell: (node) => <ClockOffset node={node} /> },
  { title: t("Region"), show: "minor", cell: (node) => placeOf(node) || <None /> },
  { title: t("Version"), show: "minor", cell: ({ version }) => <span title={version}>{version}</span> },
];

export function Nodes() {
  const nodes = useNodes();
  const selection = useSelection(nodes, ({ name }) => name);
  return (
    <Page
      title={t("Nodes")}
      actions={
        <BulkActions selection={selection} actions={[drain(selection.rows, nodes.data?.items), putInUse(selection.rows)]} />
      }
    >
      <Failure of={nodes} />
      {nodes.data?.items.map((node) => (
        <Fault key={node.id} node={node} />
      ))}
      <Table
        label={t("Nodes")}
        columns={columns()}
        rows={nodes.data?.items ?? (nodes.error && [])}
        keyOf={({ name }) => name}
        selection={selection}
        empty=""
      />
      <RoundTrips />
    </Page>
  );
}
