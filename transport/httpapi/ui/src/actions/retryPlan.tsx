// Plans retries with the answers that the form has for their questions.

import { Fragment, type ComponentChildren } from "preact";
import { ApiError, send } from "../api/client";
import type { Backfilled, Choice, Question, Rebuild, RetryPlan, RetryRun, Run, UnstartedStep } from "../api/schema";
import { Facts, Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { runApi, url } from "../urls";
import { refusalOf } from "./Preview";
import { answerTo, PreviewLimit, Questions, Remaining, Unanswered } from "./Question";
import { rebuildAndRetry } from "./rebuild";
import { runTarget, type RunRef } from "./runs";

/** The dialog names this many tasks of each kind. */
export const maxNamed = 30;

const few = (names: string[]) => names.slice(0, maxNamed).join(", ") + (names.length > maxNamed ? ", …" : "");

function stepText({ task, shards, run_id, for: caller }: UnstartedStep): string {
  const steps = task && shards ? t("{n} shard of {task}|{n} shards of {task}", { n: shards, task }) : task;
  return `${steps ?? t("steps that could not be checked")} (${caller ?? run_id})`;
}

export const unstartedSteps = (plan: RetryPlan) =>
  few(
    Object.values(plan.unstarted ?? {})
      .flat()
      .map(stepText),
  );

const NewRun = () => <p>{t("A new run of the current version repeats every task.")}</p>;

/** The tasks that a retry, or a run of a part of the graph, keeps and runs. */
export function Plan({ plan }: { plan: RetryPlan }) {
  const tasksWith = (...actions: string[]) => plan.tasks.filter(({ action }) => actions.includes(action)).map(({ name }) => name);
  const [kept, running] = [tasksWith("keep"), tasksWith("continue", "repeat", "add")];
  if (plan.new_run && plan.tasks.length === 0) return <NewRun />;
  if (plan.new_run) {
    return (
      <Facts
        rows={[
          [t("Will run: {n} of {total} tasks", { n: running.length, total: plan.tasks.length }), <strong>{few(running)}</strong>],
          [t("Omitted"), few(kept)],
        ]}
      />
    );
  }
  return (
    <>
      <Facts
        rows={[
          [t("Kept"), few(kept)],
          [t("Marked as done"), few(tasksWith("mark_done"))],
          [t("Passed without running"), unstartedSteps(plan)],
          [t("Will run"), few(running)],
          [t("Skipped or removed"), few(tasksWith("skip", "remove"))],
          [t("New workspace"), plan.new_workspace],
        ]}
      />
      {(plan.question?.doubts ?? plan.notes)?.map(({ text }) => (
        <Notice key={text} tone="warn">
          {text}
        </Notice>
      ))}
    </>
  );
}

/** Adds an answer to the options of a retry. */
export function withAnswer(options: RetryRun, { answer, tasks = [] }: Choice): RetryRun {
  if (answer === "again") return { latest: true };
  if (answer === "from_task") return { ...options, from_tasks: tasks };
  if (answer === "mark_done") return { ...options, keep: true, mark_done: [...(options.mark_done ?? []), ...tasks] };
  return { ...options, keep: answer === "keep" };
}

export interface PlannedRetry {
  questions: Question[];
  /** The options, including the answer. */
  options: RetryRun;
  /** What the retry will do. It is absent while its question has no answer. */
  effect?: ComponentChildren;
  /** Resolves to the run that does the work, which may be a new one, or to a confirmation if nothing runs. */
  start: () => Promise<Run | string>;
}

export const markedText = () => t("The chosen times were marked as done, without running anything.");

export const WillMark = ({ n }: { n: number }) => (
  <strong>
    {t("{n} time will be marked as done, without running.|{n} times will be marked as done, without running.", { n })}
  </strong>
);

export const nothingQueued = (note?: string) =>
  new ApiError(note ?? t("Nothing was queued: no time in this period needs a run."));

/** Plans the answer "done" to the question of a retry. */
async function planDone({ namespace, name: job }: Question, { range }: Choice) {
  const heal = async (dry_run: boolean) => {
    const address = url("/v1/heal", { namespace, job, ...range, undone: true, dry_run });
    const { queued, jobs } = await send<Backfilled>("POST", address, { done: true });
    if (queued === 0) throw nothingQueued(jobs[0]?.note);
    return queued;
  };
  return { effect: await heal(true).then((n) => <WillMark n={n} />, refusalOf), start: () => heal(false).then(markedText) };
}

/** Plans one step of the answer "rebuild". */
export const planRebuild = ({ namespace }: Question, { tasks }: Choice, step: Rebuild, options: RetryRun) => ({
  effect: <p>{t("The retry starts when the side run has succeeded. Keep this page open until then.")}</p>,
  start: () => rebuildAndRetry({ ...step, namespace, tasks }, options),
});

export const retryPlanOf = (id: string, options: RetryRun) => send<RetryPlan>("POST", runApi(id, "/retry/plan"), options);

export async function planRetry(id: string, given: RetryRun, form: FormData): Promise<PlannedRetry> {
  const plan = await retryPlanOf(id, given);
  const choice = plan.question && answerTo(plan.question, form);
  const options = choice ? withAnswer(given, choice) : given;
  const start = () => send<Run>("POST", runApi(id, "/retry"), options);
  if (!plan.question) return { questions: [], options, start, effect: <Plan plan={plan} /> };
  const questions = [plan.question];
  if (!choice) return { questions, options, start: () => Promise.reject(new Unanswered()) };
  const step = choice.rebuilds?.[0];
  const other =
    choice.answer === "done" ? await planDone(plan.question, choice) : step && planRebuild(plan.question, choice, step, given);
  if (other) return { questions, options, ...other };
  const effect = options.latest ? <NewRun /> : await retryPlanOf(id, options).then((next) => <Plan plan={next} />, refusalOf);
  return { questions, options, start, effect };
}

export const RetryPreview = ({ questions, effect }: Pick<PlannedRetry, "questions" | "effect">) => (
  <>
    <Questions of={questions} />
    {effect}
  </>
);

export type BulkRetry = ReturnType<typeof bulkRetry>;

/** Previews and retries the runs of a list. */
export function bulkRetry(runs: RunRef[], optionsOf: (run: RunRef, form: FormData) => Promise<RetryRun>) {
  const remaining = new Remaining(runs);
  const planOf = async (run: RunRef, form: FormData) => planRetry(run.id, await optionsOf(run, form), form);
  const previewOf = async (run: RunRef, form: FormData) => {
    const { questions, effect } = await planOf(run, form).catch((error: unknown) => ({
      questions: [],
      effect: refusalOf(error),
    }));
    const name = runs.length > 1 && effect && <strong>{runTarget(run, "").name}</strong>;
    return {
      questions,
      effect: (
        <Fragment key={run.id}>
          {name}
          {effect}
        </Fragment>
      ),
    };
  };
  return {
    perform: (run: RunRef, form: FormData) =>
      remaining.settle(
        run,
        planOf(run, form).then(({ start }) => start()),
      ),
    preview: async (form: FormData) => {
      const plans = await Promise.all(remaining.first().map((run) => previewOf(run, form)));
      return (
        <>
          <RetryPreview questions={plans.flatMap(({ questions }) => questions)} effect={plans.map(({ effect }) => effect)} />
          <PreviewLimit rows={runs.length} />
        </>
      );
    },
  };
}
