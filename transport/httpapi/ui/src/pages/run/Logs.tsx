// The logs of a run that stand side by side. Each is a `task`, `shard` and `attempt` of the address.

import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { isActive } from "../../actions/runs";
import { isRunner } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { Run } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Icon } from "../../components/Icon";
import { RunLink } from "../../components/Links";
import { Card, Empty, Facts } from "../../components/Page";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { Log } from "../../log/Log";
import { param, params, withParams } from "../../router";
import { jobId, runApi, runPage } from "../../urls";
import { AttemptName } from "./AttemptName";
import { calledRunOf, findTry, hasLog, mostTelling, triesOf, type Try } from "./attempts";
import { useKept } from "./kept";
import { Values } from "./Values";

export const maxLogs = 4;

/** A long table pushes the logs below the edge of the window. */
export const revealLogs = () => document.querySelector(".logs")?.scrollIntoView({ block: "nearest" });

/** The rows that the address names. Where it leaves a choice, they are the most telling ones at this moment. */
function bestTries(tries: Try[]): Try[] {
  const named = params("task")
    .slice(0, maxLogs)
    .flatMap((task, i) => findTry(tries, task, params("shard")[i], params("attempt")[i]) ?? []);
  return named.length > 0 ? [...new Set(named)] : [mostTelling(tries) ?? []].flat();
}

/** The rows whose logs are shown, and the row that has become more telling since its log was opened. */
export function useShown(run: Run, tries: Try[]): { shown: Try[]; newer?: Try } {
  const all = bestTries(tries);
  const [best] = all;
  const scope = JSON.stringify([run.id, run.retries, params("task"), params("shard"), params("attempt")]);
  const kept = useKept(tries, best, scope);
  return !kept || kept === best || all.length > 1 ? { shown: all } : { shown: [kept], newer: best };
}

/** The address that shows these. One that has no attempt yet can only be shown alone. */
export function showing(tries: Try[]): string {
  const all = tries.length > 1 ? tries.filter((one) => one.attempt) : tries;
  return withParams({
    task: all.map(({ task }) => task.name),
    shard: all.flatMap(({ shard }) => (shard ? String(shard.shard) : [])),
    attempt: all.flatMap(({ attempt }) => (attempt ? String(attempt.number) : [])),
    line: null,
  });
}

/** Whether the caller can open the job of a run. The job of a command is removed when its run ends. */
export const hasJobPage = (run: Run): boolean => !run.command && !isRunner(run.namespace);

/** The task or shard that has called a run. */
interface Caller {
  name: string;
  /** Its values, which include the parameters of the called run. */
  values: ComponentChildren;
}

interface PaneProps {
  run: Run;
  one: Try;
  others: Try[];
  /** Set if the pane is on the page of the calling run. */
  caller?: Caller;
  /** A row that has become more telling since this one was opened. */
  newer?: Try;
}

/** Offers a more telling log, which does not replace the open one by itself. */
function NewerLog({ one, href }: { one: Try; href: string }) {
  return (
    <a class="button newer-log" href={href}>
      {t("Switch to")} <AttemptName name={one.name} number={one.attempt?.number} /> <Badge state={one.state} />
    </a>
  );
}

/** Shows the most relevant log of a called run in place of the task that has called it, once that run has a log. */
function CalledPane({
  id,
  caller,
  others,
  children,
}: {
  id: string;
  caller: Caller;
  others: Try[];
  children: ComponentChildren;
}) {
  const { data: run } = useQuery<Run>(runApi(id, "", { no_output: true }), (called) => ({
    on: ["run"],
    run: id,
    every: called && isActive(called) ? 1500 : undefined,
  }));
  const tries = run ? triesOf(run) : [];
  const best = mostTelling(tries);
  const one = useKept(tries, best, String(run?.retries));
  if (!run || !one || !(hasLog(one) || calledRunOf(one))) return <>{children}</>;
  return <Pane key={one.key} run={run} one={one} others={others} caller={caller} newer={best === one ? undefined : best} />;
}

function Pane({ run, one, others, caller, newer }: PaneProps) {
  const { task, shard, attempt, state } = one;
  const name = caller ? `${caller.name} › ${one.name}` : one.name;
  const title = (
    <>
      <AttemptName name={name} number={attempt?.number} />
      <Badge state={state} />
      {caller && <RunLink id={run.id} />}
    </>
  );
  const actions = (
    <>
      {newer && <NewerLog one={newer} href={caller ? runPage(run.id) : showing([newer])} />}
      {others.length > 0 && (
        <a class="button icon-button" href={showing(others)} aria-label={t("Close")} title={t("Close")}>
          <Icon name="cross" />
        </a>
      )}
    </>
  );
  const called = calledRunOf(one);
  // The values change only together with these, so they need no polling.
  const values = caller?.values ?? <Values key={`${task.state} ${called ?? ""}`} run={run} one={one} />;
  if (!shard || !attempt || !hasLog(one)) {
    const card = (
      <Card title={title} actions={actions}>
        {values}
        <Empty>
          <p>
            {task.wait_driver
              ? t("This task starts no process, so it has no log.")
              : t("The task has not started, so there is no log.")}
          </p>
          {called && (
            <p>
              {t("Called run")} <RunLink id={called} />
            </p>
          )}
          {one.why && <Words cause={one.cause} text={one.why} job={jobId(run)} />}
        </Empty>
      </Card>
    );
    return called ? (
      <CalledPane key={called} id={called} caller={{ name, values }} others={others}>
        {card}
      </CalledPane>
    ) : (
      card
    );
  }
  const ref = { run: run.id, task: task.name, shard: shard.shard, attempt: attempt.number };
  const line = others.length === 0 && !caller ? param("line") : "";
  return (
    <Log
      key={line}
      attempt={ref}
      job={jobId(run)}
      searchesJob={hasJobPage(run)}
      running={!attempt.outcome}
      title={title}
      actions={actions}
      line={line}
    >
      {values}
    </Log>
  );
}

/** The executor of a handler's attempt, and the ID under which the executor keeps its own copy of the log. */
function Call({ one: { name, attempt } }: { one: Try }) {
  if (!attempt?.call?.executor) return null;
  return (
    <Facts
      rows={[
        [t("Task"), `${name} #${attempt.number}`],
        [t("Executor"), attempt.call.executor],
        [t("Log ID"), <code>{attempt.call.log_id}</code>],
      ]}
    />
  );
}

/** Keeps the logs in sight while parts of the page above them are still loading, until the person takes over. */
function holdLogsInSight(): () => void {
  const done = new AbortController();
  const observer = new MutationObserver(revealLogs);
  observer.observe(document.querySelector("main") ?? document, { childList: true, subtree: true });
  done.signal.addEventListener("abort", () => observer.disconnect());
  for (const input of ["wheel", "pointerdown", "keydown"]) addEventListener(input, () => done.abort(), { signal: done.signal });
  revealLogs();
  return () => done.abort();
}

export function Logs({ run, shown, newer }: { run: Run; shown: Try[]; newer?: Try }) {
  const line = param("line");
  useEffect(() => (line ? holdLogsInSight() : undefined), [line]);
  return (
    <>
      {shown.map((one) => (
        <Call key={one.key} one={one} />
      ))}
      <div class="logs">
        {shown.map((one) => (
          <Pane key={one.key} run={run} one={one} others={shown.filter((other) => other !== one)} newer={newer} />
        ))}
      </div>
    </>
  );
}
