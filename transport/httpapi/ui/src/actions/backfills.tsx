// Runs for past times: backfill covers any time of a job's schedules, and heal covers the times whose work is not done.

import { ApiError, send } from "../api/client";
import { ownNamespace } from "../api/identity";
import type { Backfilled, BackfilledJob, Fire, Job, UndoneTime, Unqueued } from "../api/schema";
import { Badge, reasonText } from "../components/Badge";
import { millis, Time } from "../components/Time";
import { localised } from "../components/Words";
import { language, t, word } from "../i18n/i18n";
import { timeText } from "../time/format";
import { utcText } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import { jobApi, jobId, jobLabel, url, type Params } from "../urls";
import { field, type Action } from "./ActionDialog";
import { Check, Field, optionalField, Select, timeField, TimeField } from "./fields";
import { inNamespaceOf } from "./jobs";
import { Preview } from "./Preview";
import { retry } from "./runs";
import { givenParams, ParamFields } from "./start";

export const skipReasons = ["missed", "overlap", "paused", "blackout", "calendar", "shadow", "superseded", "restored"];

/** The preview lists this many jobs and times, and makes a dry run for at most this many rows of the ledger. */
const maxListed = 10;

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
  const plan = time.resumes ? t("Its run is resumed.") : t("It gets a new run.");
  return (
    <p>
      <Badge state={time.state} /> {jobLabel(id)} <Time at={time.time} job={id} />{" "}
      <strong>{time.left_out ? t("Left out:") : plan}</strong> {localised(time.left_out ?? "", id)}{" "}
      {time.may_have_run && t("Its result was lost, so its work may have been done.")}
      {time.fix && (
        <>
          <br />
          <code>{time.fix}</code>
        </>
      )}
    </p>
  );
}

/** `again` says whether the person has chosen new runs, which leaves no time undecided. */
function summaryOf(responses: Backfilled[], again: boolean) {
  const sum = (key: "queued" | "left_out" | "undecided") => responses.reduce((all, response) => all + (response[key] ?? 0), 0);
  const [undecided, done] = [sum("undecided"), sum("left_out") - sum("undecided")];
  const times = responses.flatMap((response) => response.times ?? []).sort((a, b) => Number(!a.left_out) - Number(!b.left_out));
  const jobs = responses.flatMap((response) => response.jobs);
  return (
    <>
      <p>
        <strong>{t("{n} run will be queued.|{n} runs will be queued.", { n: sum("queued") })}</strong>{" "}
        {done > 0 && t("Times left out because they may have run already: {n}.", { n: done })}{" "}
        {undecided > 0 && t("Times that need your decision: {n}.", { n: undecided })}
      </p>
      {jobs.slice(0, maxListed).map((job, i) => (
        <JobTimes key={i} job={job} />
      ))}
      {jobs.length > maxListed && t("and {n} more", { n: jobs.length - maxListed })}
      {times.slice(0, maxListed).map((time, i) => (
        <TimePlan key={i} time={time} />
      ))}
      {times.length > maxListed && t("Only the first {n} times are listed.", { n: maxListed })}
      {(undecided > 0 || again) && (
        <Check
          key="again"
          name="again"
          defaultChecked={again}
          label={t("Start new runs instead, which also repeat the tasks that have succeeded")}
        />
      )}
    </>
  );
}

/** The server translates the notes of a heal or a backfill. */
const inChosenLanguage = () => ({ "Accept-Language": language.value });

const sendHeal = (query: Params) => send<Backfilled>("POST", url("/v1/heal", query), undefined, inChosenLanguage());

const queuedText = (n: number) => t("{n} run was queued.|{n} runs were queued.", { n });

function requireQueued({ queued, jobs, times }: Backfilled): number {
  if (queued === 0)
    throw new ApiError(times?.[0]?.left_out ?? jobs[0]?.note ?? t("Nothing was queued: no time in this period needs a run."));
  return queued;
}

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

const RangeFields = ({ zone, period }: { zone: string; period?: Period }) => (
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
  const anew = (form: FormData) => field(form, "times") === "failed" && form.has("again");
  const request = (form: FormData, dryRun: boolean) => {
    const times = field(form, "times");
    const query = { ...rangeOf(form, zone), again: times === "again" || anew(form), failed: times === "failed", dry_run: dryRun };
    return send<Backfilled>("POST", jobApi(id, "/backfill", query), { params: givenParams(form) }, inChosenLanguage());
  };
  const perform = (form: FormData) => request(form, false).then(requireQueued);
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
        <Preview dryRun={async (form) => summaryOf([await request(form, true)], anew(form))} />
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
  const request = (form: FormData, dryRun: boolean) => {
    const namespace = optionalField(form, "namespace") ?? filter.namespace;
    const reason = field(form, "reason");
    const times = reason === "undone" ? { undone: true } : { reason };
    const query = { ...filter, ...rangeOf(form, zone), ...times, namespace, again: form.has("again"), dry_run: dryRun };
    return sendHeal(query);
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
        <Preview dryRun={async (form) => summaryOf([await request(form, true)], form.has("again"))} />
      </>
    ),
    targets: [
      {
        name,
        requires: { to: "operate", namespace: all ? undefined : filter.namespace },
        perform: (form) => request(form, false).then(requireQueued),
      },
    ],
  };
}

const hasFailed = ({ undone }: Fire) => undone === "failed" || undone === "cancelled";

/** With `again`, a row gets new runs only if it would otherwise have a time that is left out. */
async function healRow(fire: Fire, form: FormData, dryRun: boolean) {
  const { namespace, job, reason, scheduled_at: from, until } = fire;
  const query = {
    namespace,
    job,
    from,
    to: utcText(millis(until ?? from) + 1),
    ...(hasFailed(fire) ? { undone: true } : { reason }),
  };
  const request = (more: Params) => sendHeal({ ...query, ...more });
  const again = form.has("again") && !!(await request({ dry_run: true })).undecided;
  return request({ again, dry_run: dryRun });
}

/** Heals rows of the ledger. */
function heal(fires: Fire[]): Action {
  const timesLeft = (fire: Fire) => (fire.count ?? 1) - (fire.healed ?? 0);
  const open = fires.filter(
    (fire) => hasFailed(fire) || (fire.outcome === "skipped" && fire.undone !== "queued" && timesLeft(fire) > 0),
  );
  return {
    verb: t("Make up times"),
    effect: queuedText,
    icon: "play",
    body: (
      <>
        <HealEffect />
        {open.some((fire) => fire.reason === "restored") && (
          <p>
            <strong>{t("Times that a restore skipped may have run. Check that before you run them.")}</strong>
          </p>
        )}
        {open.length > maxListed ? (
          <p>{t("Up to {n} runs will be queued.", { n: open.reduce((sum, fire) => sum + Math.max(timesLeft(fire), 1), 0) })}</p>
        ) : (
          <Preview
            dryRun={async (form) =>
              summaryOf(await Promise.all(open.map((fire) => healRow(fire, form, true))), form.has("again"))
            }
          />
        )}
      </>
    ),
    targets: open.map((fire) => ({
      name: `${jobLabel(jobId(fire))} ${timeText(millis(fire.scheduled_at), zoneFor(jobId(fire)))}`,
      requires: inNamespaceOf(jobId(fire)),
      perform: (form) => healRow(fire, form, false).then(requireQueued),
    })),
  };
}

/** The actions that make up rows of the ledger. Only a retry keeps the parameters that an upstream run has given. */
export const makeUpActions = (fires: Fire[]): Action[] => [
  heal(fires.filter((fire) => !fire.upstream?.had_params)),
  retry(
    fires.flatMap((fire) =>
      fire.upstream?.had_params && hasFailed(fire) && fire.run_id && fire.result
        ? { ...fire, id: fire.run_id, state: fire.result }
        : [],
    ),
  ),
];
