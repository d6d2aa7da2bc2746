import { useQuery } from "../../api/query";
import type { ClusterHealth, Summary, Top } from "../../api/schema";
import { Choice } from "../../components/Choice";
import { chosenNamespace, NamespacePicker } from "../../components/Filters";
import { Failure, Notice, Page } from "../../components/Page";
import type { Tone } from "../../components/states";
import { Time } from "../../components/Time";
import { actorText } from "../../components/Words";
import { count, language, t } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import { durationText } from "../../time/format";
import { parseDuration } from "../../time/wallclock";
import { url } from "../../urls";
import { NoJobs } from "../Jobs";
import { Activity } from "./Activity";
import { Attention, maxProblems } from "./Attention";
import { Health } from "./Health";
import { Next } from "./Next";
import { CurrentTasks, useTop } from "./Work";

const windows = ["1h", "12h", "24h"];

function Tiles({ summary: s, top }: { summary?: Summary; top?: Top }) {
  const ns = chosenNamespace();
  const jobs = (state: string, title: string, tone: Tone) => ({
    title,
    to: url("/ui/jobs", { ns, state }),
    n: s?.jobs[state],
    tone,
  });
  const tiles: { title: string; to: string; n?: number; tone: Tone; text?: string }[] = [
    { title: t("Running tasks"), to: url("/ui/tasks", { ns, state: "running" }), n: top?.running_total, tone: "busy" },
    jobs("failing", t("Failing"), "bad"),
    jobs("missed", t("Missed"), "bad"),
    jobs("late", t("Late"), "warn"),
    { title: t("Waiting tasks"), to: url("/ui/tasks", { ns, state: "waiting" }), n: top?.waiting_total, tone: "warn" },
    {
      title: t("Nodes ready"),
      to: "/ui/nodes",
      n: s && s.nodes - s.nodes_ready,
      tone: s?.nodes_ready ? "warn" : "bad",
      text: s && `${s.nodes_ready}/${s.nodes}`,
    },
  ];
  return (
    <div class="tiles">
      {tiles.map(({ title, to, n, tone, text }) => (
        <a key={to} href={to} class={n ? `tile ${tone}` : "tile"}>
          {title}
          <strong>{text ?? (n === undefined ? "–" : count(n))}</strong>
        </a>
      ))}
    </div>
  );
}

export function Overview() {
  const window = windows.find((length) => length === param("window")) ?? "1h";
  const summary = useQuery<Summary>(url("/v1/summary", { namespace: chosenNamespace() || "*", window }), {
    on: ["run", "fire", "job", "node"],
    every: 5000,
  });
  const health = useQuery<ClusterHealth>(
    url("/v1/health", { namespace: chosenNamespace(), limit: maxProblems, lang: language.value }),
    {
      on: ["run", "fire", "job", "audit", "node", "leader", "notification"],
      every: 5000,
    },
  );
  const top = useTop({ namespace: chosenNamespace() });
  const jobs = summary.data?.jobs;
  const choice = (
    <Choice
      label={t("Period")}
      value={window}
      options={windows.map((length) => [length, durationText(parseDuration(length))])}
      onChange={(length) => navigate(withParams({ window: length }))}
    />
  );
  return (
    <Page
      title={t("Overview")}
      actions={
        <>
          <NamespacePicker />
          {choice}
        </>
      }
    >
      <Failure of={summary} />
      {jobs && !jobs.active && !jobs.paused && !jobs.shadow && (
        <Notice tone="info">
          <NoJobs />
        </Notice>
      )}
      {summary.data?.pauses.map((pause) => (
        <Notice key={pause.id} tone="warn">
          <a href="/ui/jobs?state=paused">{t("A bulk pause is active.")}</a>{" "}
          {[pause.namespace, ...(pause.labels ?? []), actorText(pause.by), pause.reason].filter(Boolean).join(" · ")}{" "}
          <Time at={pause.paused_at} />
          {pause.until && (
            <>
              {" "}
              – <Time at={pause.until} />
            </>
          )}
        </Notice>
      ))}
      <Tiles summary={summary.data} top={top.data} />
      <Activity summary={summary.data} window={window} />
      <div class="columns uneven">
        <div class="stack">
          <Attention health={health} />
          <CurrentTasks answer={top} />
        </div>
        <div class="stack">
          <Health answer={health} />
          <Next />
        </div>
      </div>
    </Page>
  );
}
