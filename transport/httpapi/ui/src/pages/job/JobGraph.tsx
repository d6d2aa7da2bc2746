import { ActionButton } from "../../actions/ActionDialog";
import { rerun } from "../../actions/rerun";
import { useQuery } from "../../api/query";
import type { Run, RunRecordList, Task } from "../../api/schema";
import { RunLink } from "../../components/Links";
import { Card, Empty, Failure } from "../../components/Page";
import { dueOf } from "../../components/RunDuration";
import { millis } from "../../components/Time";
import { shownState } from "../../components/states";
import { Graph, type GraphTask } from "../../graph/Graph";
import { causeSentence } from "../../components/Words";
import { count, t, word } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import { durationText, timeText } from "../../time/format";
import { parseDuration } from "../../time/wallclock";
import { zoneFor } from "../../time/zone";
import { jobPage, runApi, runPage, splitJob, url } from "../../urls";
import type { TabProps } from "./Job";

/** The kind of the wait of a task that waits without a node. A run without its shards shows only the waiting drivers. */
function waitOf({ items, state, running, wait_driver: driver }: Task): string | undefined {
  const kind = items ? items.find((shard) => shard.wait)?.wait?.kind : state === "running" ? driver : undefined;
  if (running > 0) return undefined;
  return kind === "job" || kind === "run" || kind === "wait" ? "other_job" : kind;
}

export function graphTaskOf(task: Task): GraphTask {
  const { name, depends_on, state, reason, shards, done, duration } = task;
  const wait = waitOf(task);
  const cause = task.items?.find((shard) => shard.wait)?.waiting_cause;
  if (wait) return { name, depends_on, state: "waiting", detail: word(wait), note: cause && causeSentence(cause) };
  if (task.omitted_as) return { name, depends_on, state: "omitted" };
  if (state === "skipped") return { name, depends_on, state, detail: reason, note: reason };
  if (task.marked_done) return { name, depends_on, state, detail: t("Marked as done") };
  const took = duration && durationText(parseDuration(duration));
  return { name, depends_on, state, detail: shards > 1 ? `${count(done)} / ${count(shards)}` : took };
}

/** The tasks of a job with their states in a run: the run in the address, or else the latest run that has started. `task` selects one. */
export function JobGraph({ id, job }: TabProps) {
  const { namespace, name } = splitJob(id);
  const started = url("/v1/runs", { namespace, job: name, state: "running,succeeded,failed,cancelled", per_page: 20 });
  const runs = useQuery<RunRecordList>(job ? started : null, { on: ["run"], job: id }).data?.items ?? [];
  const chosen = param("run") || runs[0]?.id;
  const answer = useQuery<Run>(chosen ? runApi(chosen, "", { brief: true }) : null, (run) => ({
    on: ["run"],
    run: chosen,
    every: run?.state === "running" ? 700 : undefined,
  }));
  const run = answer.data;
  const ofRun = run?.tasks?.map(graphTaskOf);
  const byName = new Map(ofRun?.map((task) => [task.name, task]));
  // Unless a run was chosen, the graph is that of the current version, also if the latest run is of an older one.
  const version = param("run") && run ? run.version : job?.version;
  const tasks =
    version === run?.version
      ? ofRun
      : job?.spec?.tasks.map(({ name, depends_on, driver }) => ({
          ...(byName.get(name) ?? { name, detail: driver }),
          depends_on,
        }));
  if (!tasks) return <Empty>{t("The job was deleted. Roll back to a version to restore it.")}</Empty>;
  const selected = tasks.find((task) => task.name === param("task"))?.name;
  const ofTask = (
    <>
      {selected && (
        <a class="button" href={run && byName.has(selected) ? runPage(run.id, { task: selected }) : jobPage(id, "source")}>
          {t("Open task {task}", { task: selected })}
        </a>
      )}
      {job && <ActionButton action={rerun(job, selected, run)} />}
    </>
  );
  const runChoice = runs.length > 0 && (
    <>
      {run && run.version !== job?.version && (
        <span class="muted">{t("States are from a run of version {version}", { version: String(run.version) })}</span>
      )}
      <RunLink id={run?.id} />
      <select
        aria-label={t("Run")}
        value={param("run")}
        onChange={(event) => navigate(withParams({ run: event.currentTarget.value }))}
      >
        <option value="">{t("Latest run")}</option>
        {runs.map((each) => (
          <option key={each.id} value={each.id}>
            {timeText(millis(dueOf(each)), zoneFor(id))} · {word(shownState(each))}
          </option>
        ))}
      </select>
    </>
  );
  return (
    <Card
      title={t("Tasks")}
      actions={
        <>
          {ofTask}
          {runChoice}
        </>
      }
    >
      <Failure of={answer} />
      <Graph
        tasks={tasks}
        shape={`${version ?? 0} ${tasks.length}`}
        linkOf={(task) => withParams({ task: task.name })}
        current={selected}
      />
    </Card>
  );
}
