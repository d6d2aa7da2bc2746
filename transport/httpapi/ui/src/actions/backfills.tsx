// Runs for past times: backfill covers any time of a job's schedules, and heal covers the times whose work is not done.

import type { ComponentChildren } from "preact";
import { asApiError, send } from "../api/client";
import { ownNamespace } from "../api/identity";
import type { Answer, Backfilled, BackfilledJob, BackfillParams, Fire, Job, Question, UndoneTime, Unqueued } from "../api/schema";
import { Badge, reasonText } from "../components/Badge";
import { RunLink } from "../components/Links";
import { millis, Time } from "../components/Time";
import { localised } from "../components/Words";
import { t, word } from "../i18n/i18n";
import { timeText } from "../time/format";
import { utcText } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import { jobApi, jobId, jobLabel, url, type JobId, type Params } from "../urls";
import { field, type Action } from "./ActionDialog";
import { Field, optionalField, Select, timeField, TimeField } from "./fields";
import { inNamespaceOf } from "./jobs";
import { Preview, refusalOf } from "./Preview";
import { answerTo, maxListed, PreviewLimit, Questions, Remaining, Unanswered } from "./Question";
import { markedText, nothingQueued, Plan, planRebuild, planRetry, WillMark, withAnswer } from "./retryPlan";
import { givenParams, ParamFields } from "./start";

export const skipReasons = ["missed", "overlap", "paused", "blackout", "calendar", "shadow", "superseded", "restored"];

function JobTimes({ job }: { job: BackfilledJob }) {
  const id = jobId(job);
  const excluded = Object.values(job.excluded ?? {}).reduce((sum, n) => sum + n, 0);
  if (!job.first && !job.note && excluded === 0) return null;
  return (
    <p>
      {jobLabel(id)}: <Time at={job.first} job={id} /> – <Time at={job.last} job={id} />{" "}
      {excluded > 0 && t("Times that the schedule excludes: {n}.", { n: excluded })} {localised(job.note ?? "", id)}
    </p>
  );
}

/** What will happen to one time. */
function TimePlan({ time }: { time: UndoneTime }) {
  const id = jobId(time);
  const plan = time.marks_done ? t("It is marked as done.") : time.resumes ? t("Its run is resumed.") : t("It gets a new run.");
  return (
    <p>
      <Badge state={time.state} /> {jobLabel(id)} <Time at={time.time} job={id} />{" "}
      <strong>{time.left_out ? t("Left out:") : plan}</strong> {localised(time.left_out ?? "", id)}{" "}
      {time.may_have_run && t("Its result was lost, so its work may have been done.")}
    </p>
  );
}

/** A heal or a backfill with the answers that the form has for its questions. */
interface MakeUp extends Pick<Backfilled, "jobs"> {
  times: UndoneTime[];
  questions: Question[];
  /** The effects of answers that are retries of single runs, and the refusals of answers. */
  others: ComponentChildren[];
  /** The number of times that it marks as done. They are not counted in `jobs`. */
  marked: number;
  /** Resolves to the number of runs that it has queued, or to a confirmation if it has only marked times as done. */
  start: () => Promise<number | string>;
}

/** Sends a heal or a backfill with further parameters. `job` limits a heal to the job of a question. */
type Request = (more: Params, answer?: Answer, job?: Params) => Promise<Backfilled>;

/** Moves the times that the answer "done" marks out of the counts of a plan. The other times of its job stay as they are. */
function addMarks(plan: Omit<MakeUp, "start">, id: JobId, { from, to, queued, times = [] }: Backfilled) {
  const isMarked = (row: UndoneTime) => jobId(row) === id && millis(row.time) >= millis(from) && millis(row.time) < millis(to);
  const decided = plan.times.filter((row) => isMarked(row) && row.left_out).length;
  plan.jobs = plan.jobs.map((job) =>
    jobId(job) === id ? { ...job, left_out: job.left_out - decided, queued: Math.max(job.queued - queued + decided, 0) } : job,
  );
  plan.times = [...times, ...plan.times.filter((row) => !isMarked(row))];
  plan.marked += queued;
}

/** Each answer is a request of its own. An answer for all times of a job takes the place of the original request for that job. */
async function planMakeUp(request: Request, form: FormData): Promise<MakeUp> {
  const whole = await request({ dry_run: true });
  const questions = whole.questions?.filter((question) => !!question) ?? [];
  const plan = {
    jobs: whole.jobs,
    times: whole.times ?? [],
    questions: [...questions],
    others: [] as ComponentChildren[],
    marked: 0,
  };
  const steps: (() => Promise<number>)[] = [];
  let unanswered = whole.jobs;
  for (const question of questions) {
    const choice = answerTo(question, form);
    if (!choice) continue;
    const isOther = (row: BackfilledJob | UndoneTime) => jobId(row) !== jobId(question);
    try {
      const addRetry = (id: string, retry: { effect?: ComponentChildren; start: () => Promise<unknown> }) => {
        plan.times = plan.times.filter((time) => time.run_id !== id);
        plan.others.push(
          <p>
            {t("This run is retried:")} <RunLink id={id} />
          </p>,
          retry.effect,
        );
        steps.push(() => retry.start().then(() => 1));
      };
      if (choice.rebuilds) {
        for (const step of choice.rebuilds) addRetry(step.run_id, planRebuild(question, choice, step, { update: true }));
        continue;
      }
      if (choice.run_id) {
        const retry = await planRetry(choice.run_id, withAnswer({ update: true }, choice), form);
        plan.questions.push(...retry.questions);
        addRetry(choice.run_id, retry);
        continue;
      }
      const { latest: again, ...answer } = withAnswer({}, choice);
      const done = choice.answer === "done";
      const job = { namespace: question.namespace, job: question.name };
      const answered = (dry_run: boolean) =>
        request({ ...(choice.range ?? question.range), again, dry_run }, done ? { done } : answer, job);
      const result = await answered(true);
      if (done) {
        addMarks(plan, jobId(question), result);
        steps.push(() => answered(false).then(() => 0));
        continue;
      }
      plan.jobs = [...result.jobs, ...plan.jobs.filter(isOther)];
      plan.times = [...(result.times ?? []), ...plan.times.filter(isOther)];
      unanswered = unanswered.filter(isOther);
      steps.push(async () => (await answered(false)).queued);
    } catch (error) {
      plan.others.push(refusalOf(error));
      steps.unshift(() => Promise.reject(asApiError(error)));
    }
  }
  if (unanswered.some(({ queued }) => queued > 0)) steps.push(async () => (await request({})).queued);
  const start = async () => {
    let queued = 0;
    for (const step of steps) queued += await step();
    if (queued > 0) return queued;
    if (plan.marked > 0) return markedText();
    throw plan.questions.length > 0 ? new Unanswered() : nothingQueued(plan.jobs[0]?.note);
  };
  return { ...plan, start };
}

export function MakeUpPreview({ of: plans }: { of: MakeUp[] }) {
  const jobs = plans.flatMap((plan) => plan.jobs);
  const times = plans.flatMap((plan) => plan.times).sort((a, b) => Number(!a.left_out) - Number(!b.left_out));
  const sum = (key: "queued" | "left_out" | "covered") => jobs.reduce((all, job) => all + (job[key] ?? 0), 0);
  const marked = plans.reduce((all, plan) => all + plan.marked, 0);
  return (
    <>
      <Questions of={plans.flatMap((plan) => plan.questions)} />
      <p>
        {marked > 0 && <WillMark n={marked} />}{" "}
        {(marked === 0 || sum("queued") > 0) && (
          <strong>{t("{n} run will be queued.|{n} runs will be queued.", { n: sum("queued") })}</strong>
        )}{" "}
        {sum("left_out") > 0 && t("Times that are left out: {n}.", { n: sum("left_out") })}{" "}
        {sum("covered") > 0 && t("Times whose work a later run has done: {n}.", { n: sum("covered") })}
      </p>
      {plans.flatMap((plan) => plan.others)}
      {jobs.slice(0, maxListed).map((job, i) => (
        <JobTimes key={i} job={job} />
      ))}
      {jobs.length > maxListed && t("and {n} more", { n: jobs.length - maxListed })}
      {jobs[0]?.part && <Plan plan={jobs[0].part} />}
      {times.slice(0, maxListed).map((time, i) => (
        <TimePlan key={i} time={time} />
      ))}
      {times.length > maxListed && t("Only the first {n} times are listed.", { n: maxListed })}
    </>
  );
}

const planHeal = (query: Params, form: FormData) =>
  planMakeUp((more, answer, job) => send("POST", url("/v1/heal", { ...query, ...more, ...job }), answer), form);

/** Plans a backfill of the period in the form's RangeFields. */
export function planBackfill(id: JobId, form: FormData, times: Params, body: BackfillParams): Promise<MakeUp> {
  const query = { ...rangeOf(form, zoneFor(id)), ...times };
  return planMakeUp(
    (more, answer) =>
      send("POST", jobApi(id, "/backfill", { ...query, ...more }), answer?.done ? answer : { ...body, ...answer }),
    form,
  );
}

export const queuedText = (n: number) => (n > 0 ? t("{n} run was queued.|{n} runs were queued.", { n }) : "");

const HealEffect = () => (
  <p>{t("Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.")}</p>
);

/** Whether a job has times of its own: scheduled ones, or those of the jobs that it follows. */
export const hasTimes = (job: Job) => job.schedules.length > 0 || !!job.after;

/** The times with which a dialog begins. A bound is NaN if it is open. */
interface Period {
  from: number;
  to: number;
}

export const RangeFields = ({ zone, period }: { zone: string; period?: Period }) => (
  <>
    <div class="columns">
      <TimeField name="from" label={t("From")} zone={zone} initial={period?.from} required />
      <TimeField name="to" label={t("Until")} zone={zone} initial={period?.to} hint={t("Not included. The default is now.")} />
    </div>
    <Field
      name="parallel"
      type="number"
      min={1}
      placeholder="1"
      label={t("Concurrent runs")}
      hint={t("More than 1 requires the overlap policy allow.")}
    />
  </>
);

const rangeOf = (form: FormData, zone: string) => ({
  from: timeField(form, "from", zone),
  to: timeField(form, "to", zone),
  parallel: field(form, "parallel"),
});

export function backfill(job: Job): Action {
  const id = jobId(job);
  const zone = zoneFor(id);
  const params = job.spec?.params ?? [];
  const planOf = (form: FormData) => {
    const times = field(form, "times");
    return planBackfill(id, form, { again: times === "again", failed: times === "failed" }, { params: givenParams(form) });
  };
  const perform = async (form: FormData) => (await planOf(form)).start();
  return {
    verb: t("Backfill"),
    effect: queuedText,
    icon: "play",
    body: (
      <>
        <p>{t("Runs the current version once for each scheduled time in a past period, oldest first.")}</p>
        <RangeFields zone={zone} />
        <Select
          name="times"
          label={t("Times to run")}
          options={[
            ["", t("Times that have had no run")],
            ["failed", t("Times whose latest run failed")],
            ["again", t("All times, even if they have run")],
          ]}
        />
        <ParamFields params={params} />
        <Preview dryRun={async (form) => <MakeUpPreview of={[await planOf(form)]} />} />
      </>
    ),
    targets: hasTimes(job) ? [{ name: jobLabel(id), requires: inNamespaceOf(id), perform }] : [],
  };
}

export const cancelBackfills = (id: string): Action => ({
  verb: t("Cancel queued runs"),
  icon: "cross",
  dangerous: true,
  body: <p>{t("All queued times of this job are removed from the queue. Runs that have started continue.")}</p>,
  effect: (n) => t("{n} time was removed from the queue.|{n} times were removed from the queue.", { n }),
  targets: [
    {
      name: jobLabel(id),
      requires: inNamespaceOf(id),
      perform: async () => (await send<Unqueued>("DELETE", jobApi(id, "/backfill"))).times,
    },
  ],
});

/**
 * Heals a period for the jobs that a filter selects. The dialog asks for the namespace if the filter has all of them.
 * `initial.times` is "undone", a reason for skipping, or "" for the usual reasons.
 */
export function healPeriod(
  filter: Params & { namespace: string; job: string },
  name: string,
  zone: string,
  initial?: Period & { times: string },
): Action {
  const all = filter.namespace === "*";
  const planOf = (form: FormData) => {
    const namespace = optionalField(form, "namespace") ?? filter.namespace;
    const reason = field(form, "reason");
    const times = reason === "undone" ? { undone: true } : { reason };
    return planHeal({ ...filter, ...rangeOf(form, zone), ...times, namespace }, form);
  };
  return {
    verb: t("Make up times"),
    effect: queuedText,
    icon: "play",
    body: (
      <>
        <HealEffect />
        {all && (
          <Field name="namespace" label={t("Namespace")} defaultValue={ownNamespace("*")} hint={t("* means all namespaces.")} />
        )}
        <RangeFields zone={zone} period={initial} />
        <Select
          name="reason"
          initial={initial?.times}
          label={t("Times to run")}
          options={[
            ["undone", t("Failed, cancelled and missed times")],
            ["", t("Skipped for any reason except calendar, shadow and restored")],
            ...skipReasons.map((reason) => [reason, `${word("skipped")}: ${reasonText(reason)}`] as const),
          ]}
        />
        <Preview dryRun={async (form) => <MakeUpPreview of={[await planOf(form)]} />} />
      </>
    ),
    targets: [
      {
        name,
        requires: { to: "operate", namespace: all ? undefined : filter.namespace },
        perform: async (form) => (await planOf(form)).start(),
      },
    ],
  };
}

const hasFailed = ({ undone }: Fire) => undone === "failed" || undone === "cancelled";

function planRow(fire: Fire, form: FormData) {
  const { namespace, job, reason, scheduled_at: from, until } = fire;
  const to = utcText(millis(until ?? from) + 1);
  return planHeal({ namespace, job, from, to, ...(hasFailed(fire) ? { undone: true } : { reason }) }, form);
}

/** Heals rows of the ledger. */
export function healRows(fires: Fire[]): Action {
  const timesLeft = (fire: Fire) => (fire.count ?? 1) - (fire.healed ?? 0);
  const open = fires.filter(
    (fire) => hasFailed(fire) || (fire.outcome === "skipped" && fire.undone !== "queued" && timesLeft(fire) > 0),
  );
  const remaining = new Remaining(open);
  const dryRun = async (form: FormData) => (
    <MakeUpPreview of={await Promise.all(remaining.first().map((fire) => planRow(fire, form)))} />
  );
  return {
    verb: t("Make up times"),
    effect: queuedText,
    icon: "play",
    body: (
      <>
        <HealEffect />
        {open.length > maxListed && (
          <p>{t("Up to {n} runs will be queued.", { n: open.reduce((sum, fire) => sum + Math.max(timesLeft(fire), 1), 0) })}</p>
        )}
        <Preview dryRun={dryRun} />
        <PreviewLimit rows={open.length} />
      </>
    ),
    targets: open.map((fire) => ({
      name: `${jobLabel(jobId(fire))} ${timeText(millis(fire.scheduled_at), zoneFor(jobId(fire)))}`,
      requires: inNamespaceOf(jobId(fire)),
      perform: (form) =>
        remaining.settle(
          fire,
          planRow(fire, form).then(({ start }) => start()),
        ),
    })),
  };
}
