// One event stream for all tabs. A browser has six connections to a host, and a stream in each tab would use them up.

import type { Event as ApiEvent, Leader } from "../api/schema";
import { jobId } from "../urls";
import type { Changes, Greeting, Report, Status } from "./protocol";

/** The URL of the cluster, with the path prefix of a reverse proxy. This script is served from ROOT/ui/assets/. */
const root = location.origin + new URL("../..", location.href).pathname.slice(0, -1);
const kinds = "run,fire,job,node,leader,pool,notification,audit";
/** Milliseconds: between reports of changes, between probes of the node, and of silence until it counts as lost. */
const batchFor = 100;
const probeEvery = 1000;
const lostAfter = 3000;
/** Beyond so many jobs or runs a report says "all", and further whole events are left out. */
const maxListed = 200;

interface Port {
  postMessage(report: Report): void;
  onmessage: ((event: MessageEvent<Greeting>) => void) | null;
}

const tabs = new Set<Port>();
const status: Status = { reachable: true, contactAt: Date.now() };
let stream: EventSource | undefined;
let batch: { kinds: Set<string>; jobs: Set<string>; runs: Set<string>; events: ApiEvent[] } | undefined;

function report(changes?: Changes, events?: ApiEvent[]): void {
  for (const tab of tabs) tab.postMessage({ status, changes, events });
}

function heard(): void {
  status.reachable = true;
  status.contactAt = Date.now();
}

function flush(): void {
  if (!batch) return;
  const listed = (names: Set<string>) => (names.size > maxListed ? undefined : [...names]);
  report({ kinds: [...batch.kinds], jobs: listed(batch.jobs), runs: listed(batch.runs) }, batch.events);
  batch = undefined;
}

function receive(event: ApiEvent): void {
  heard();
  if (!batch) setTimeout(flush, batchFor);
  batch ??= { kinds: new Set(), jobs: new Set(), runs: new Set(), events: [] };
  batch.kinds.add(event.kind);
  const about = event.run ?? event.fire ?? event.job;
  if (about) batch.jobs.add(jobId(about));
  if (event.run) batch.runs.add(event.run.id);
  if ((event.node ?? event.notification) && batch.events.length < maxListed) batch.events.push(event);
  if (event.kind === "leader") {
    status.leader = event.leader?.name ?? null;
    flush();
  }
}

/** A new stream begins in the present, so the tabs read everything again. */
function openStream(): void {
  const source = (stream = new EventSource(`${root}/v1/events?kinds=${kinds}`));
  source.onopen = () => report({});
  source.addEventListener("reset", () => report({}));
  source.onmessage = (message: MessageEvent<string>) => receive(JSON.parse(message.data) as ApiEvent);
  source.onerror = closeStream;
}

function closeStream(): void {
  stream?.close();
  stream = undefined;
}

/** Notices a node that is gone or frozen: the stream's own heartbeats are ten seconds apart, and hidden from scripts. */
async function probe(): Promise<void> {
  const began = Date.now();
  try {
    const answer = await fetch(`${root}/v1/leader`, { cache: "no-store", signal: AbortSignal.timeout(lostAfter) });
    const node = answer.headers.get("X-Rota-Node");
    if (node === null) throw new Error("a proxy has answered in place of the node");
    const leader = ((await answer.json()) as Partial<Leader>).name;
    heard();
    status.node = decodeURIComponent(node);
    status.advice = answer.headers.get("X-Rota-Advice") ?? undefined;
    const streaming = stream?.readyState === EventSource.OPEN;
    if (!streaming) status.leader = answer.status === 503 ? null : leader;
    if (!stream && answer.status !== 401) openStream();
    report(streaming ? undefined : {}); // a node that refuses the stream is polled
  } catch {
    if (status.contactAt <= began) {
      status.reachable = false;
      closeStream();
    }
    report();
  }
  setTimeout(() => void probe(), probeEvery);
}

function serve(tab: Port): void {
  tab.onmessage = ({ data }) => {
    if (data === "leave") {
      tabs.delete(tab);
      return;
    }
    tabs.add(tab);
    tab.postMessage({ status });
  };
}

// Where there are no shared workers, each tab runs this as a worker of its own.
if ("onconnect" in self) addEventListener("connect", (event) => (event as MessageEvent).ports.forEach(serve));
else serve(self);
openStream();
void probe();
