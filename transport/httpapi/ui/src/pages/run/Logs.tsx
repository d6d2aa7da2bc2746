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
import { jobId, runApi } from "../../urls";
import { AttemptName } from "./AttemptName";
import { calledRunOf, findTry, hasLog, mostTelling, triesOf, type Try } from "./attempts";
import { Values } from "./Values";

export const maxLogs = 4;

/** A long table pushes the logs below the edge of the window. */
export const revealLogs = () => document.querySelector(".logs")?.scrollIntoView({ block: "nearest" });

export function shownTries(tries: Try[]): Try[] {
  const named = params("task")
    .slice(0, maxLogs)
    .flatMap((task, i) => findTry(tries, task, params("shard")[i], params("attempt")[i]) ?? []);
  return named.length > 0 ? [...new Set(named)] : [mostTelling(tries) ?? []].flat();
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
  const one = run && mostTelling(triesOf(run));
  if (!run || !one || !(hasLog(one) || calledRunOf(one))) return <>{children}</>;
  return <Pane key={one.key} run={run} one={one} others={others} caller={caller} />;
}

function Pane({ run, one, others, caller }: PaneProps) {
  const { task, shard, attempt, state } = one;
  const name = caller ? `${caller.name} › ${one.name}` : one.name;
  const title = (
    <>
      <AttemptName name={name} number={attempt?.number} />
      <Badge state={state} />
      {caller && <RunLink id={run.id} />}
    </>
  );
  const close = others.length > 0 && (
    <a class="button icon-button" href={showing(others)} aria-label={t("Close")} title={t("Close")}>
      <Icon name="cross" />
    </a>
  );
  const called = calledRunOf(one);
  // The values change only together with these, so they need no polling.
  const values = caller?.values ?? <Values key={`${task.state} ${called ?? ""}`} run={run} one={one} />;
  if (!shard || !attempt || !hasLog(one)) {
    const card = (
      <Card title={title} actions={close}>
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
      actions={close}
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

export function Logs({ run, shown }: { run: Run; shown: Try[] }) {
  const line = param("line");
  useEffect(() => {
    if (line) revealLogs();
  }, [line]);
  return (
    <>
      {shown.map((one) => (
        <Call key={one.key} one={one} />
      ))}
      <div class="logs">
        {shown.map((one) => (
          <Pane key={one.key} run={run} one={one} others={shown.filter((other) => other !== one)} />
        ))}
      </div>
    </>
  );
}
