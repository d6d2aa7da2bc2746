import type { NodeTotals, NodeSummary } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Choice } from "../../components/Choice";
import { filtered } from "../../components/Filters";
import { Meter } from "../../components/Meter";
import { Card, Notice } from "../../components/Page";
import { Table, type Column } from "../../components/Table";
import { None } from "../../components/Time";
import { count, t } from "../../i18n/i18n";
import { param, replaceParams } from "../../router";

const groupings = ["region", "label", "version"] as const;
type Grouping = (typeof groupings)[number];

const titleOf = (by: Grouping) => ({ region: t("Region"), label: t("Label"), version: t("Version") })[by];

/** A region or a label links to the list of its workers. */
function GroupName({ by, name }: { by: Grouping; name: string }) {
  if (!name) return <None />;
  if (by === "version") return <span title={name}>{name}</span>;
  return (
    <a class="name" href={filtered({ region: null, label: null, [by]: name })} title={name}>
      {name}
    </a>
  );
}

/** The number of workers of a group that have a problem. Where the list can be filtered by the group, it links to them. */
function Affected({ by, name, states, n }: { by: Grouping; name: string; states: string[]; n: number }) {
  if (n === 0) return <>0</>;
  const badge = <Badge state={states.at(-1) ?? ""}>{count(n)}</Badge>;
  if (by === "version" || !name) return badge;
  return <a href={filtered({ q: null, region: null, label: null, [by]: name, state: states.join() })}>{badge}</a>;
}

const columns = (by: Grouping): Column<NodeTotals>[] => [
  { title: titleOf(by), cell: ({ name }) => <GroupName by={by} name={name} /> },
  { title: t("Ready"), width: 130, cell: ({ ready, nodes }) => `${count(ready)} / ${count(nodes)}` },
  {
    title: t("Unreachable"),
    width: 120,
    cell: ({ name, unreachable }) => <Affected by={by} name={name} states={["suspect", "down"]} n={unreachable} />,
  },
  {
    title: t("Faulty"),
    width: 100,
    show: "minor",
    cell: ({ name, faulty }) => <Affected by={by} name={name} states={["faulty"]} n={faulty} />,
  },
  { title: t("Out of service"), width: 110, show: "minor", cell: (group) => count(group.out_of_use) },
  { title: t("Running"), width: 90, show: "minor", cell: ({ running }) => count(running) },
  { title: t("Load"), width: 240, cell: ({ load, capacity }) => <Meter used={load} limit={capacity} /> },
];

/** The totals of all workers, grouped as the parameter `by` of the address says. */
export function WorkerTotals({ summary }: { summary: NodeSummary }) {
  const by = groupings.find((grouping) => grouping === param("by")) ?? "region";
  const title = t("Workers: {ready} of {n} ready", { ready: summary.workers.ready, n: summary.workers.nodes });
  const options = groupings.map((grouping) => [grouping, titleOf(grouping)] as const);
  const rows = summary[`${by}s`];
  return (
    <Card
      title={title}
      class="worker-totals"
      actions={<Choice label={t("Group by")} value={by} options={options} onChange={(value) => replaceParams({ by: value })} />}
    >
      <Table label={title} columns={columns(by)} rows={rows} keyOf={({ name }) => name} empty={t("None yet.")} />
      {summary.truncated && rows.length >= 100 && <Notice tone="info">{t("Only the 100 largest groups are shown.")}</Notice>}
    </Card>
  );
}
