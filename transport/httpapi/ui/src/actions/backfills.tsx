// Runs for past times: backfill covers any time of a job's schedules, and heal covers the times that were skipped.

import { ApiError, send } from "../api/client";
import { ownNamespace } from "../api/identity";
import type { Backfilled, BackfilledJob, Fire, Job, Unqueued } from "../api/schema";
import { reasonText } from "../components/Badge";
import { millis, Time } from "../components/Time";
import { localised } from "../components/Words";
import { t } from "../i18n/i18n";
import { timeText } from "../time/format";
import { utcText } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import { jobApi, jobId, jobLabel, url, type Params } from "../urls";
import { field, type Action } from "./ActionDialog";
import { Field, optionalField, Select, timeField, TimeField } from "./fields";
import { givenParams, inNamespaceOf, ParamFields } from "./jobs";
import { Preview } from "./Preview";

export const skipReasons = ["missed", "overlap", "paused", "blackout", "calendar", "shadow", "superseded", "restored"];

/** The preview lists this many jobs, and makes a dry run for at most this many rows of the ledger. */
const maxListed = 10;

function JobTimes({ job }: { job: BackfilledJob }) {
  const id = jobId(job);
  const excluded = Object.values(job.excluded ?? {}).reduce((sum, n) => sum + n, 0);
  return (
    <p>
      {jobLabel(id)}: <Time at={job.first} job={id} /> – <Time at={job.last} job={id} />{" "}
      {excluded > 0 && t("Times that the schedule excludes: {n}.", { n: excluded })} {localised(job.note ?? "", id)}
    </p>
  );
}

function summaryOf(responses: Backfilled[]) {
  const sum = (key: "queued" | "left_out") => responses.reduce((all, response) => all + response[key], 0);
  const jobs = responses.flatMap((response) => response.jobs);
  return (
    <>
      <p>
        <strong>{t("{n} run will be queued.|{n} runs will be queued.", { n: sum("queued") })}</strong>{" "}
        {sum("left_out") > 0 && t("Times left out because they may have run already: {n}.", { n: sum("left_out") })}
      </p>
      {jobs.slice(0, maxListed).map((job, i) => (
        <JobTimes key={i} job={job} />
      ))}
      {jobs.length > maxListed && t("and {n} more", { n: jobs.length - maxListed })}
    </>
  );
}

const queuedText = (n: number) => t("{n} run was queued.|{n} runs were queued.", { n });

function requireQueued({ queued, jobs }: Backfilled): number {
  if (queued === 0) throw new ApiError(jobs[0]?.note ?? t("Nothing was queued: no time in this period needs a run."));
  return queued;
}

const RangeFields = ({ zone }: { zone: string }) => (
  <>
    <div class="columns">
      <TimeField name="from" label={t("From")} zone={zone} required />
      <TimeField name="to" label={t("Until")} zone={zone} hint={t("Not included. The default is now.")} />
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
  const request = (form: FormData, dryRun: boolean) => {
    const times = field(form, "times");
    const query = { ...rangeOf(form, zone), again: times === "again", failed: times === "failed", dry_run: dryRun };
    return send<Backfilled>("POST", jobApi(id, "/backfill", query), { params: givenParams(form, params) });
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
        <Preview dryRun={async (form) => summaryOf([await request(form, true)])} />
      </>
    ),
    targets: job.schedules.length > 0 ? [{ name: jobLabel(id), requires: inNamespaceOf(id), perform }] : [],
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

/** Heals a period for the jobs that a filter selects. The dialog asks for the namespace if the filter has all of them. */
export function healPeriod(filter: Params & { namespace: string; job: string }, name: string, zone: string): Action {
  const all = filter.namespace === "*";
  const request = (form: FormData, dryRun: boolean) => {
    const namespace = optionalField(form, "namespace") ?? filter.namespace;
    const query = { ...filter, ...rangeOf(form, zone), namespace, reason: field(form, "reason"), dry_run: dryRun };
    return send<Backfilled>("POST", url("/v1/heal", query));
  };
  return {
    verb: t("Run skipped times"),
    effect: queuedText,
    icon: "play",
    body: (
      <>
        <p>{t("Runs the current version once for each time that was skipped, oldest first.")}</p>
        {all && (
          <Field name="namespace" label={t("Namespace")} defaultValue={ownNamespace("*")} hint={t("* means all namespaces.")} />
        )}
        <RangeFields zone={zone} />
        <Select
          name="reason"
          label={t("Reason")}
          options={[
            ["", t("Any reason except calendar, shadow and restored")],
            ...skipReasons.map((reason) => [reason, reasonText(reason)] as const),
          ]}
        />
        <Preview dryRun={async (form) => summaryOf([await request(form, true)])} />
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

function healRow({ namespace, job, reason, scheduled_at: from, until }: Fire, dryRun: boolean) {
  const to = utcText(millis(until ?? from) + 1);
  return send<Backfilled>("POST", url("/v1/heal", { namespace, job, reason, from, to, dry_run: dryRun }));
}

/** Heals rows of the ledger. */
export function heal(fires: Fire[]): Action {
  const skipped = fires.filter((fire) => !fire.archived && fire.outcome === "skipped" && (fire.healed ?? 0) < (fire.count ?? 1));
  const n = skipped.reduce((sum, fire) => sum + (fire.count ?? 1) - (fire.healed ?? 0), 0);
  return {
    verb: t("Run skipped times"),
    effect: queuedText,
    icon: "play",
    body: (
      <>
        <p>{t("Runs the current version once for each time that was skipped, oldest first.")}</p>
        {skipped.some((fire) => fire.reason === "restored") && (
          <p>
            <strong>{t("Times that a restore skipped may have run. Check that before you run them.")}</strong>
          </p>
        )}
        {skipped.length > maxListed ? (
          <p>{t("Up to {n} runs will be queued.", { n })}</p>
        ) : (
          <Preview dryRun={async () => summaryOf(await Promise.all(skipped.map((fire) => healRow(fire, true))))} />
        )}
      </>
    ),
    targets: skipped.map((fire) => ({
      name: `${jobLabel(jobId(fire))} ${timeText(millis(fire.scheduled_at), zoneFor(jobId(fire)))}`,
      requires: inNamespaceOf(jobId(fire)),
      perform: () => healRow(fire, false).then(requireQueued),
    })),
  };
}
