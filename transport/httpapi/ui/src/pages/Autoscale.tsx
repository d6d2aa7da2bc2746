import { useQuery } from "../api/query";
import type { Autoscale as Answer, AutoscaleSettings, NodeSummary, ScaleEvent, ScaleHours } from "../api/schema";
import { Badge } from "../components/Badge";
import { Meter } from "../components/Meter";
import { Incomplete } from "../components/Incomplete";
import { Await, Card, Empty, Facts, Notice, Page } from "../components/Page";
import { Table, timeWidth, type Column } from "../components/Table";
import { Time } from "../components/Time";
import { Words } from "../components/Words";
import { t, word } from "../i18n/i18n";
import { settingText } from "../time/format";

const percent = (share = 0) => `${Math.round(share * 100)}%`;

const hoursText = (h: ScaleHours) =>
  `${h.days?.join(",") ?? ""} ${[h.from, h.to].join("–")} ${h.timezone ?? "UTC"}: ${t("{min} to {max} nodes", { min: h.min, max: h.max })}`;

function Steps({ steps }: ScaleEvent) {
  return (
    <span class="spaced">
      {steps.map(({ request, state, name, error }) => (
        <span key={request} title={error}>
          <Badge state={state}>{[name, word(state), error].filter(Boolean).join(" · ")}</Badge>
        </span>
      ))}
    </span>
  );
}

const columns = (): Column<ScaleEvent>[] => [
  { title: t("Time"), width: timeWidth, cell: ({ at }) => <Time at={at} /> },
  {
    title: t("Decision"),
    width: 190,
    cell: ({ kind, nodes, want }) => `${kind === "up" ? t("Scale up") : t("Scale down")} ${nodes} → ${want}`,
  },
  { title: t("Load"), width: 80, show: "minor", cell: ({ load }) => percent(load) },
  { title: t("Reason"), cell: ({ reason }) => <Words text={reason} /> },
  { title: t("Steps"), cell: Steps },
];

function Missing({ events }: { events: ScaleEvent[] }) {
  const requests = events
    .flatMap(({ steps }) => steps.flatMap(({ state, request }) => (state === "missing" ? request : [])))
    .join(", ");
  if (requests === "") return null;
  return (
    <Notice tone="bad">
      {t(
        "Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:",
        { requests },
      )}{" "}
      <code>rota autoscale resume</code>
    </Notice>
  );
}

function Settings({ settings: s }: { settings: AutoscaleSettings }) {
  const nodes = useQuery<NodeSummary>("/v1/nodes/summary", { on: ["node", "run"], every: 5000 }).data;
  const sum = (of: "ready_for_jobs" | "load" | "capacity") => (nodes ? nodes.servers[of] + nodes.workers[of] : 0);
  return (
    <div class="card padded">
      <Facts
        rows={[
          [t("Provider"), s.provider ? word(s.provider) : t("off")],
          [t("Nodes ready"), nodes && String(sum("ready_for_jobs"))],
          [t("Load"), nodes && <Meter used={sum("load")} limit={sum("capacity")} />],
          [t("Limits"), s.provider && t("{min} to {max} nodes", { min: s.min ?? 0, max: s.max ?? 0 })],
          [t("Limits by time of day"), s.hours?.map(hoursText).join(" · ")],
          [t("New nodes per hour"), s.max_per_hour],
          [t("Managed join tokens"), s.worker_tokens?.join(", ")],
          [t("Scale up above"), s.provider && percent(s.scale_up_at)],
          [t("Scale down below"), s.provider && percent(s.scale_down_at)],
          [t("Window"), s.provider && settingText(s.window)],
          [t("Scale-up cooldown"), s.provider && settingText(s.up_cooldown)],
          [t("Scale-down cooldown"), s.provider && settingText(s.down_cooldown)],
        ]}
      />
    </div>
  );
}

export function Autoscale() {
  const answer = useQuery<Answer>("/v1/autoscale", { on: ["node", "audit"], every: 5000 });
  return (
    <Page title={t("Autoscaling")}>
      <Await of={answer}>
        {({ settings, events }) => (
          <>
            <Missing events={events} />
            <Incomplete of={answer.data} />
            <Settings settings={settings} />
            <Card title={t("Decisions")}>
              {settings.provider || events.length > 0 ? (
                <Table
                  label={t("Decisions")}
                  columns={columns()}
                  rows={events}
                  keyOf={({ index }) => String(index)}
                  empty={t("None yet.")}
                />
              ) : (
                <Empty>
                  <p>{t("Autoscaling is off. An admin can turn it on with:")}</p>
                  <code>rota autoscale set --help</code>
                </Empty>
              )}
            </Card>
          </>
        )}
      </Await>
    </Page>
  );
}
