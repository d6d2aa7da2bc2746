import { useQuery } from "../api/query";
import type { NodeList, NotificationList, Outage, OutageList } from "../api/schema";
import { Badge } from "../components/Badge";
import { Filters, WordFilter } from "../components/Filters";
import { PastJobLink, NodeLinks, RunLink } from "../components/Links";
import { Failure, Page } from "../components/Page";
import { Table, timeWidth, type Column } from "../components/Table";
import { millis, None, Time } from "../components/Time";
import { Words } from "../components/Words";
import { t, word } from "../i18n/i18n";
import { observed, ofNode, ofNotification, type Happening } from "../live/observed";
import { param } from "../router";
import { durationText } from "../time/format";

function ofOutage({ from, until, restarted }: Outage): Happening {
  const duration = durationText(millis(until) - millis(from));
  const detail = restarted ? t("for at most {duration}; nodes were down", { duration }) : t("for {duration}", { duration });
  return { id: `outage ${from ?? ""}`, at: millis(from), kind: "leader", state: "no_leader", subject: "", detail };
}

const columns = (): Column<Happening>[] => [
  { title: t("Time"), width: timeWidth, cell: ({ at, job }) => <Time at={at} job={job} /> },
  { title: t("Kind"), width: 110, show: "minor", cell: ({ kind }) => word(kind) },
  { title: t("Event"), width: 130, cell: ({ state }) => <Badge state={state} /> },
  {
    title: t("Subject"),
    share: 16,
    cell: ({ subject, job }) => (job ? <PastJobLink id={job} /> : subject ? <NodeLinks names={[subject]} /> : <None />),
  },
  {
    title: t("Details"),
    cell: ({ subject, job, detail }) => <Words text={[job && subject, detail].filter(Boolean).join(" · ")} job={job} />,
  },
  { title: t("Run"), width: 134, show: "minor", cell: ({ run }) => <RunLink id={run} /> },
];

const notReady = "draining,maintenance,standby,faulty,down,left";

/** Leaders, nodes and notifications: what the cluster remembers of them, and what this tab has seen. */
export function Events() {
  const outages = useQuery<OutageList>("/v1/outages", { on: ["leader"], every: 10_000 });
  const nodes = useQuery<NodeList>("/v1/nodes?role=server&per_page=1000", { on: ["node"] });
  // Thousands of workers that are ready would hide all other events.
  const workers = useQuery<NodeList>(`/v1/nodes?role=worker&state=${notReady}&per_page=1000`, { on: ["node"] });
  const notifications = useQuery<NotificationList>("/v1/notifications?namespace=*&per_page=1000", { on: ["notification"] });
  const answers = [outages, nodes, workers, notifications];
  const all = [
    ...observed.value,
    ...(outages.data?.items.map(ofOutage) ?? []),
    ...[nodes, workers].flatMap(({ data }) => data?.items.map((node) => ofNode(node, node.set_status)) ?? []),
    ...(notifications.data?.items.map((notification) => ofNotification(notification)) ?? []),
  ];
  const rows = [...new Map(all.map((happening) => [happening.id, happening])).values()]
    .filter(({ kind }) => !param("kind") || kind === param("kind"))
    .sort((a, b) => b.at - a.at);
  return (
    <Page title={t("Events")} fill>
      <Filters>
        <WordFilter name="kind" label={t("Kind")} all={t("Any kind")} words={["leader", "node", "notification"]} />
        <span class="muted">
          {t(
            "The cluster stores periods without a leader, each node's latest status, and undelivered notifications. Other events appear only if this tab has seen them.",
          )}
        </span>
      </Filters>
      <Failure of={answers.find(({ error }) => error) ?? {}} />
      <Table
        main
        label={t("Events")}
        columns={columns()}
        rows={answers.every(({ data, error }) => data ?? error) ? rows : undefined}
        keyOf={({ id }) => id}
        empty={t("There are no events.")}
      />
    </Page>
  );
}
