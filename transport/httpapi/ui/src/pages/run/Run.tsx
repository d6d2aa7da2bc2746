import { useMemo } from "preact/hooks";
import { ActionButton } from "../../actions/ActionDialog";
import { rerun } from "../../actions/rerun";
import { cancel, isActive } from "../../actions/runs";
import { isRunner } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { Run as ApiRun, Job, RunPart, Why } from "../../api/schema";
import { Choice } from "../../components/Choice";
import { Explanation } from "../../components/Explanation";
import { PastJobLink, NodeLinks, RunLink } from "../../components/Links";
import { Await, Card, Facts, Labels, Notice, Page } from "../../components/Page";
import { dueOf, RunDuration } from "../../components/RunDuration";
import { lookOf } from "../../components/states";
import { Time } from "../../components/Time";
import { actorText, OtherFailures, OutcomeCause, startedLate, starterText, Words } from "../../components/Words";
import { Graph } from "../../graph/Graph";
import { count, language, t, word } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import { zoneFor } from "../../time/zone";
import { jobApi, jobId, jobLabel, jobPage, runApi } from "../../urls";
import { graphTaskOf } from "../job/JobGraph";
import { isMark, RunState, sideRunText } from "../Runs";
import { triesOf } from "./attempts";
import { AttemptList } from "./AttemptList";
import { isLarge } from "./choose";
import { hasJobPage, Logs, useShown } from "./Logs";
import { retryRun, retryTask, updateRun } from "./retries";
import { Summary } from "./Summary";
import { selectionText, waitingShard, Waits } from "./Waits";

/** The page shows the previous success of at most this many tasks. */
const maxSuccesses = 20;

function TaskSuccesses({ run }: { run: ApiRun }) {
  const tasks = Object.entries(run.task_last_success ?? {});
  return (
    <span class="spaced">
      {tasks.slice(0, maxSuccesses).map(([task, at]) => (
        <span key={task} class="tag">
          {task}: {at ? <Time at={at} job={jobId(run)} /> : t("none yet")}
        </span>
      ))}
      {tasks.length > maxSuccesses && t("and {n} more", { n: tasks.length - maxSuccesses })}
    </span>
  );
}

function RunFacts({ run }: { run: ApiRun }) {
  const job = jobId(run);
  return (
    <Facts
      rows={[
        [t("Run"), <span class="mono">{run.id}</span>],
        [t("Command"), run.command && <code class="command-line">{run.command}</code>],
        [t("Namespace"), run.command && run.namespace],
        [t("Version"), hasJobPage(run) && <a href={jobPage(job, "source", { version: run.version })}>{run.version}</a>],
        [t("Trigger"), word(run.trigger)],
        [t("Started by"), run.started_by && starterText(run)],
        [t("Requested by"), run.requested_by?.map(actorText).join(", ")],
        [t("Chosen nodes"), run.selection && selectionText(run.selection)],
        [t("Tasks on other nodes"), run.selection?.elsewhere?.join(", ")],
        [t("Approved by"), run.approved_by?.join(", ")],
        [run.caller ? t("Called by") : t("Upstream run"), run.upstream_run_id && <RunLink id={run.upstream_run_id} />],
        [t("Due"), <Time at={dueOf(run)} job={job} />],
        [t("Time (run.time)"), run.run_time && <Time at={run.run_time} job={job} />],
        [t("Previous success (run.last_success)"), run.last_success && <Time at={run.last_success} job={job} />],
        [t("Previous success of each task (run.task_last_success)"), run.task_last_success && <TaskSuccesses run={run} />],
        [t("Started"), <Time at={run.started_at} job={job} />],
        [t("Duration"), <RunDuration run={run} />],
        [t("Tasks finished"), run.tasks_total > 1 && `${count(run.tasks_done)} / ${count(run.tasks_total)}`],
        [t("Workspace"), run.workspace_node && <NodeLinks names={[run.workspace_node]} />],
        [t("Parameters"), run.params && <Labels of={run.params} />],
        [t("Archived"), run.archived && t("The run can be read, but not retried.")],
      ]}
    />
  );
}

/** Why it waits, is slow or failed. Nothing where all is well. */
function Trouble({ run }: { run: ApiRun }) {
  const address = runApi(run.id, "/why", { lang: language.value });
  const why = useQuery<Why>(isRunner(run.namespace) ? null : address, {
    on: ["run"],
    run: run.id,
    every: isActive(run) ? 2000 : undefined,
  }).data;
  if (!why?.cause) return null;
  if (isActive(run) && run.tasks?.some((task) => task.name === why.cause?.task && waitingShard(task))) return null; // Waits shows it
  const wasLate = run.state === "succeeded" && why.cause.kind !== "slow";
  const translated = language.value === "zh" && !why.untranslated?.some(({ cause }) => cause.text === why.cause?.text);
  return (
    <Notice tone={lookOf(run.state).tone === "good" || run.delayed_until ? "info" : "warn"}>
      <details>
        <summary>
          <Words
            cause={translated ? undefined : why.cause}
            text={why.cause.text}
            job={jobId(run)}
            frame={wasLate ? startedLate : undefined}
          />
          {run.error_line && <code class="error-line">{run.error_line}</code>}
        </summary>
        <Explanation why={why} job={jobId(run)} />
      </details>
      <OtherFailures of={run} job={jobId(run)} />
    </Notice>
  );
}

/** Shows who marked which tasks as done, and when. */
function Marks({ run }: { run: ApiRun }) {
  const marked = run.tasks?.filter((task) => task.marked_done) ?? [];
  if (marked.length === 0) return null;
  return (
    <Notice tone="info">
      {marked.map(({ name, marked_done: mark }) => (
        <p key={name} class="spaced">
          <strong>{name}</strong>
          <span>{mark?.by ? t("Marked as done by {name}", { name: actorText(mark.by) }) : t("Marked as done")}</span>
          <Time at={mark?.at} job={jobId(run)} />
        </p>
      ))}
    </Notice>
  );
}

function PartNotice({ part: { tasks, only, source_run_id: source } }: { part: RunPart }) {
  if (!tasks)
    return <Notice tone="info">{t("This run only records that a person has marked its time as done. No task has run.")}</Notice>;
  const values = { tasks: tasks.join(", ") };
  return (
    <Notice tone="info">
      {only
        ? t("This is a partial run of only {tasks}.", values)
        : t("This is a partial run of {tasks} and the tasks that follow.", values)}{" "}
      {source && (
        <>
          {t("The results of omitted tasks come from this run:")} <RunLink id={source} />
        </>
      )}
    </Notice>
  );
}

/** Repeats a part of a run that has succeeded. */
function RerunButton({ run, task }: { run: ApiRun; task?: string }) {
  const job = useQuery<Job>(jobApi(jobId(run))).data;
  return job ? <ActionButton action={rerun(job, task, run)} /> : null;
}

function Details({ run }: { run: ApiRun }) {
  const tries = useMemo(() => triesOf(run), [run]);
  const { shown, newer } = useShown(run, tries);
  const view = param("view") === "graph" ? "graph" : "attempts";
  const views = [
    ["attempts", t("Attempts")],
    ["graph", t("Graph")],
  ] as const;
  const choice = run.tasks_total > 1 && (
    <>
      {run.state === "succeeded" && !isMark(run) && hasJobPage(run) && <RerunButton run={run} task={shown[0]?.task.name} />}
      <Choice label={t("Tasks")} value={view} options={views} onChange={(chosen) => navigate(withParams({ view: chosen }))} />
    </>
  );
  return (
    <>
      <RunFacts run={run} />
      {run.late_result && (
        <Notice tone={run.late_result.counted ? "info" : "warn"}>
          {t("Late result: {text}", { text: run.late_result.text })}
        </Notice>
      )}
      {run.part && <PartNotice part={run.part} />}
      {run.side && <Notice tone="info">{sideRunText()}</Notice>}
      <Marks run={run} />
      <Trouble run={run} />
      {isRunner(run.namespace) && run.state !== "succeeded" && (run.failure ?? run.reason) && (
        <Notice tone="warn">
          <OutcomeCause of={run} job={jobId(run)} />
        </Notice>
      )}
      <Waits run={run} />
      <Card title={t("Tasks")} actions={choice} class="attempts">
        {isLarge(tries) && <Summary tries={tries} />}
        {view === "graph" ? (
          <Graph
            tasks={run.tasks?.map(graphTaskOf) ?? []}
            shape={`${run.id} ${run.version}`}
            linkOf={({ name }) => withParams({ task: name, shard: null, attempt: null, line: null })}
            current={shown[0]?.task.name}
          />
        ) : (
          <AttemptList run={run} tries={tries} shown={shown} />
        )}
      </Card>
      <Logs run={run} shown={shown} newer={newer} />
    </>
  );
}

export function Run({ id }: { id: string }) {
  // Starts and ends of shards are no events, so a run that is active is polled.
  const answer = useQuery<ApiRun>(runApi(id, "", { no_output: true }), (run) => ({
    on: ["run"],
    run: run?.id,
    every: run && isActive(run) && !run.delayed_until ? 700 : undefined,
  }));
  const run = answer.data;
  return (
    <Page
      title={
        run?.command ? t("Run of a command") : run ? t("Run of {job}", { job: jobLabel(jobId(run)) }) : t("Run {id}", { id })
      }
      heading={
        run && !run.command ? (
          <>
            <PastJobLink id={jobId(run)} /> <span class="muted">/</span> {t("Run")}
          </>
        ) : undefined
      }
      fill
      zone={zoneFor(run && jobId(run))}
      aside={run && <RunState run={run} />}
      actions={
        run &&
        !run.archived && (
          <>
            {!run.command && (
              <>
                <ActionButton primary action={retryRun(run, !!run.changed_jobs)} shortcut="r" />
                {run.changed_jobs && <ActionButton action={retryRun(run, false)} />}
                <ActionButton action={retryTask(run)} />
                <ActionButton action={updateRun(run)} />
              </>
            )}
            <ActionButton action={cancel([run])} />
          </>
        )
      }
    >
      <Await of={answer}>{(data) => <Details key={language.value} run={data} />}</Await>
      {answer.error?.status === 404 && !isRunner() && (
        <p>
          {t("A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.")}{" "}
          <a href="/ui/ledger">{t("Ledger")}</a>
        </p>
      )}
    </Page>
  );
}
