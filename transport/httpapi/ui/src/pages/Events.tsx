import { useQuery } from "../api/query";
import type { ClusterEvent, ClusterEventList, NodeList, NotificationList, Outage, OutageList } from "../api/schema";
import { Badge } from "../components/Badge";
import { Filters, WordFilter } from "../components/Filters";
import { Incomplete } from "../components/Incomplete";
import { PastJobLink, NodeLinks, RunLink } from "../components/Links";
import { Failure, Page } from "../components/Page";
import { Table, timeWidth, type Column } from "../components/Table";
import { millis, None, Time } from "../components/Time";
import { Words } from "../components/Words";
import { language, t, word } from "../i18n/i18n";
import { describeProblem } from "../i18n/problems-zh";
import { hasChosenStatus, observed, ofNode, ofNotification, type Happening } from "../live/observed";
import { param } from "../router";
import { durationText } from "../time/format";
import { jobId, url } from "../urls";

function ofOutage({ from, until, restarted }: Outage): Happening {
  const duration = durationText(millis(until) - millis(from));
  const detail = restarted ? t("for at most {duration}; nodes were down", { duration }) : t("for {duration}", { duration });
  return { id: `outage ${from ?? ""}`, at: millis(from), kind: "leader", state: "no_leader", subject: "", detail };
}

/** The kinds of events in the history of the cluster, for each choice of the filter. */
const groups: [Happening["kind"], string][] = [
  ["leader", "leader_elected,leader_transferred"],
  ["node", "node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],
  ["problem", "problem_started,problem_ended"],
  ["cluster", "format_raised,clock_set,backup_restored"],
];

function detailOf(event: ClusterEvent, group: Happening["kind"]): string {
  const { from, to, problem, text, kind } = event;
  if (group === "problem") return language.value === "zh" ? describeProblem(event) : `${word(problem ?? "")}: ${text}`;
  if (kind === "agent_crashed") return t("Restarted after a crash, a kill or a power cut");
  if (!from) return "";
  if (to) return `${from} → ${to}`;
  return kind === "backup_restored" ? t("Backup of {from}", { from }) : t("Previously {from}", { from });
}

function ofClusterEvent(event: ClusterEvent): Happening {
  const { seq, at, kind, node = "", namespace, job, more = 0, more_nodes: names = [] } = event;
  const group = groups.find(([, kinds]) => kinds.split(",").includes(kind))?.[0] ?? "cluster";
  const others =
    more > 0 && t("Other workers: {more} ({names})", { more, names: names.join(", ") + (more > names.length ? ", …" : "") });
  const detail = [detailOf(event, group), others].filter(Boolean).join(" · ");
  return {
    id: `history ${seq}`,
    at: millis(at),
    kind: group,
    state: kind,
    subject: node,
    detail,
    original: group === "problem" ? event.text : undefined,
    job: namespace && job ? jobId({ namespace, job }) : undefined,
  };
}

const columns = (): Column<Happening>[] => [
  { title: t("Time"), width: timeWidth, cell: ({ at, job }) => <Time at={at} job={job} /> },
  { title: t("Kind"), width: 110, show: "minor", cell: ({ kind }) => word(kind) },
  { title: t("Event"), width: 170, cell: ({ state }) => <Badge state={state} /> },
  {
    title: t("Subject"),
    share: 16,
    cell: ({ subject, job }) => (job ? <PastJobLink id={job} /> : subject ? <NodeLinks names={[subject]} /> : <None />),
  },
  {
    title: t("Details"),
    cell: ({ subject, job, detail, original }) => (
      <Words text={[job && subject, detail].filter(Boolean).join(" · ")} original={original} job={job} />
    ),
  },
  { title: t("Run"), width: 134, show: "minor", cell: ({ run }) => <RunLink id={run} /> },
];

const notReady = "draining,maintenance,standby,faulty";

/** The history of the cluster, together with its outages, the statuses of its nodes and its notifications. */
export function Events() {
  const kinds = groups.find(([group]) => group === param("kind"))?.[1];
  const history = useQuery<ClusterEventList>(url("/v1/cluster-events", { kinds, per_page: 1000 }), {
    on: ["leader", "node"],
    every: 5000,
  });
  const outages = useQuery<OutageList>("/v1/outages", { on: ["leader"], every: 10_000 });
  const nodes = useQuery<NodeList>("/v1/nodes?role=server&per_page=1000", { on: ["node"] });
  // Thousands of workers that are ready would hide all other events.
  const workers = useQuery<NodeList>(`/v1/nodes?role=worker&state=${notReady}&per_page=1000`, { on: ["node"] });
  const notifications = useQuery<NotificationList>("/v1/notifications?namespace=*&per_page=1000", { on: ["notification"] });
  const answers = [history, outages, nodes, workers, notifications];
  const [shortest] = [history.data, outages.data, notifications.data].sort(
    (a, b) => millis(b?.incomplete?.complete_from) - millis(a?.incomplete?.complete_from),
  );
  const all = [
    ...(history.data?.items.map(ofClusterEvent) ?? []),
    ...observed.value,
    ...(outages.data?.items.map(ofOutage) ?? []),
    ...[nodes, workers]
      .flatMap(({ data }) => data?.items ?? [])
      .filter((node) => hasChosenStatus(node.set_status, node))
      .map((node) => ofNode(node, node.set_status)),
    ...(notifications.data?.items.map((notification) => ofNotification(notification)) ?? []),
  ];
  const rows = [...new Map(all.map((happening) => [happening.id, happening])).values()]
    .filter(({ kind }) => !param("kind") || kind === param("kind"))
    .sort((a, b) => b.at - a.at);
  return (
    <Page title={t("Events")} fill>
      <Filters>
        <WordFilter
          name="kind"
          label={t("Kind")}
          all={t("Any kind")}
          words={[...groups.map(([group]) => group), "notification"]}
        />
        <span class="muted">{t("Delivered notifications and earlier drains appear only if this tab has seen them.")}</span>
      </Filters>
      <Failure of={answers.find(({ error }) => error) ?? {}} />
      <Incomplete of={shortest} />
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
