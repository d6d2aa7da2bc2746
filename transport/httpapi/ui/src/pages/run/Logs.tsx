// The logs of a run that stand side by side. Each is a `task`, `shard` and `attempt` of the address.

import { useEffect } from "preact/hooks";
import type { Run } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Icon } from "../../components/Icon";
import { RunLink } from "../../components/Links";
import { Card, Empty, Facts } from "../../components/Page";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { Log } from "../../log/Log";
import { param, params, withParams } from "../../router";
import { jobId } from "../../urls";
import { AttemptName } from "./AttemptName";
import { findTry, hasLog, mostTelling, type Try } from "./attempts";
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

function Pane({ run, one, others }: { run: Run; one: Try; others: Try[] }) {
  const { task, shard, attempt, name, state } = one;
  const title = (
    <>
      <AttemptName name={name} number={attempt?.number} />
      <Badge state={state} />
    </>
  );
  const close = others.length > 0 && (
    <a class="button icon-button" href={showing(others)} aria-label={t("Close")} title={t("Close")}>
      <Icon name="cross" />
    </a>
  );
  const called = shard?.child_run_id ?? task.child_run_id;
  // The values change only together with these, so they need no polling.
  const values = <Values key={`${task.state} ${called ?? ""}`} run={run} one={one} />;
  if (!shard || !attempt || !hasLog(one)) {
    return (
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
  }
  const ref = { run: run.id, task: task.name, shard: shard.shard, attempt: attempt.number };
  const line = others.length === 0 ? param("line") : "";
  return (
    <Log key={line} attempt={ref} job={jobId(run)} running={!attempt.outcome} title={title} actions={close} line={line}>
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
