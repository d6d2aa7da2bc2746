import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useErrorBoundary } from "preact/hooks";
import { ActionDialog } from "../actions/ActionDialog";
import { isRunner } from "../api/identity";
import { loading } from "../api/query";
import { Empty, Loading, NotFound, Notice, Page } from "../components/Page";
import { Toasts } from "../components/Toasts";
import { t } from "../i18n/i18n";
import { Jobs } from "../pages/Jobs";
import { Overview } from "../pages/overview/Overview";
import { Timeline } from "../pages/timeline/Timeline";
import { path } from "../router";
import { Banner } from "./Banner";
import type * as Later from "./later";
import { Header } from "./Header";
import { Help } from "./Help";
import { Navigation } from "./Navigation";
import { Palette } from "./Palette";
import { overlay } from "./shortcuts";

/** The pages whose path is one word. */
const pages = new Map<string, () => JSX.Element>([
  ["", () => <Overview />],
  ["failures", () => whenLoaded(({ Failures }) => <Failures />)],
  ["tasks", () => whenLoaded(({ Tasks }) => <Tasks />)],
  ["timeline", () => <Timeline />],
  ["jobs", () => <Jobs />],
  ["my-jobs", () => whenLoaded(({ MyJobs }) => <MyJobs />)],
  ["runs", () => whenLoaded(({ Runs }) => <Runs />)],
  ["ledger", () => whenLoaded(({ Ledger }) => <Ledger />)],
  ["trends", () => whenLoaded(({ Slowdowns }) => <Slowdowns />)],
  ["nodes", () => whenLoaded(({ Nodes }) => <Nodes />)],
  ["executors", () => whenLoaded(({ Executors }) => <Executors />)],
  ["pools", () => whenLoaded(({ Pools }) => <Pools />)],
  ["calendars", () => whenLoaded(({ Calendars }) => <Calendars />)],
  ["autoscale", () => whenLoaded(({ Autoscale }) => <Autoscale />)],
  ["events", () => whenLoaded(({ Events }) => <Events />)],
  ["audit", () => whenLoaded(({ Audit }) => <Audit />)],
  ["receivers", () => whenLoaded(({ Receivers }) => <Receivers />)],
  ["silences", () => whenLoaded(({ Silences }) => <Silences />)],
  ["secrets", () => whenLoaded(({ Secrets }) => <Secrets />)],
  ["tokens", () => whenLoaded(({ Tokens }) => <Tokens />)],
  ["apply", () => whenLoaded(({ Apply }) => <Apply />)],
  ["edit", () => whenLoaded(({ Edit }) => <Edit />)],
  ["cron", () => whenLoaded(({ Cron }) => <Cron />)],
]);

const later = signal<typeof Later | "failed" | undefined>(undefined);

function whenLoaded(view: (loaded: typeof Later) => JSX.Element): JSX.Element {
  if (later.value === "failed") return <Notice tone="bad">{t("This part of the page could not be loaded. Reload it.")}</Notice>;
  if (later.value) return view(later.value);
  import("./later").then(
    (loaded) => (later.value = loaded),
    () => (later.value = "failed"),
  );
  return <Loading />;
}

function partsOf(address: string): string[] {
  try {
    return address.split("/").slice(2).filter(Boolean).map(decodeURIComponent);
  } catch {
    return [address];
  }
}

function viewOf(address: string): JSX.Element {
  const [section = "", first, second, tab = "history", ...rest] = partsOf(address);
  if (isRunner() && !(section === "runs" && first)) return whenLoaded(({ MyJobs }) => <MyJobs />);
  if (!first) return pages.get(section)?.() ?? <NotFound />;
  if (section === "runs" && !second) return whenLoaded(({ Run }) => <Run key={first} id={first} />);
  if (section === "nodes" && !second) return whenLoaded(({ Node }) => <Node key={first} name={first} />);
  if (section === "pools" && !second) return whenLoaded(({ Pool }) => <Pool key={first} name={first} />);
  if (!second || rest.length > 0) return <NotFound />;
  const id = `${first}/${second}`;
  if (section === "calendars") return whenLoaded(({ Calendar }) => <Calendar key={id} id={id} />);
  if (section !== "jobs") return <NotFound />;
  return whenLoaded(({ Job }) => <Job key={id} id={id} tab={tab} />);
}

function View() {
  const [error, reset] = useErrorBoundary() as [unknown, () => void];
  if (!error) return viewOf(path.value);
  reportError(error);
  return (
    <Page title={t("This view could not be shown")}>
      <Empty>
        <p>{error instanceof Error ? error.message : ""}</p>
        <button onClick={reset}>{t("Try again")}</button>
      </Empty>
    </Page>
  );
}

export function App() {
  return (
    <>
      <button class="skip" onClick={() => document.querySelector("main")?.focus()}>
        {t("Skip to the content")}
      </button>
      {!isRunner() && <Navigation />}
      <Header />
      {!isRunner() && <Banner />}
      <main tabIndex={-1} aria-busy={loading}>
        <View key={partsOf(path.value)[0]} />
      </main>
      {overlay.value === "palette" && <Palette />}
      {overlay.value === "help" && <Help />}
      <ActionDialog />
      <Toasts />
    </>
  );
}
