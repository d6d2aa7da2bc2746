// Jobs that are failing or have missed a time, as entries of Needs attention.

import { useState } from "preact/hooks";
import { ActionButton } from "../../actions/ActionDialog";
import { pause } from "../../actions/jobs";
import { retry } from "../../actions/runs";
import { silenceAction } from "../../actions/silences";
import { useQuery } from "../../api/query";
import type { FireList, Job, LogLines, Run, RunRecord } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { JobLink } from "../../components/Links";
import { Await } from "../../components/Page";
import { Time } from "../../components/Time";
import { OtherFailures, Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { jobApi, jobId, ledgerPage, runApi, runPage } from "../../urls";
import { FailedJobs, SharedCause } from "../failures/FailedJobs";
import { JobState, silenceText } from "../Jobs";

// eslint-disable-next-line no-control-regex -- colours begin with an escape
const withoutColours = (text: string) => text.replace(/\x1b\[[\d;]*[A-Za-z]/g, "");

function LastLines({ run, task }: { run: string; task: string }) {
  const shards = useQuery<Run>(runApi(run, "", { no_output: true })).data?.tasks?.find(({ name }) => name === task)?.items;
  const shard = shards?.find(({ state }) => state === "failed")?.shard ?? 0;
  const log = useQuery<LogLines>(shards ? runApi(run, "/logs", { task, shard, tail: 2048, format: "lines" }) : null);
  return (
    <Await of={log}>
      {({ lines }) => (
        <pre class="last-lines">
          {lines.length === 0 && <span class="muted">{t("There is no output.")}</span>}
          {lines.slice(-6).map(({ text }, i) => (
            <div key={i}>{withoutColours(text.trimEnd())}</div>
          ))}
        </pre>
      )}
    </Await>
  );
}

function Failing({ job, run }: { job: Job; run: RunRecord }) {
  const id = jobId(job);
  const [open, setOpen] = useState(false);
  const task = run.failure?.task;
  return (
    <>
      {run.error_line && <p class="error-line">{run.error_line}</p>}
      <p class={run.error_line ? "muted" : "cause"}>
        <Words cause={run.failure} text={run.reason} job={id} />
      </p>
      <OtherFailures of={run} job={id} />
      <p class="muted spaced">
        <span>
          {t("Since")} <Time at={job.stats?.failing_since} job={id} />
        </span>
        <span>
          {t("Last success")}: {job.stats?.last_success_at ? <Time at={job.stats.last_success_at} job={id} /> : t("none yet")}
        </span>
        {task && (
          <button class="link" aria-expanded={open} onClick={() => setOpen(!open)}>
            {t("Last lines")}
          </button>
        )}
      </p>
      {open && task && <LastLines run={run.id} task={task} />}
    </>
  );
}

function Missed({ job, explain }: { job: Job; explain: boolean }) {
  const id = jobId(job);
  const from = job.stats?.missed_at ?? "";
  const to = new Date(Date.parse(from) + 1).toISOString();
  const fires = useQuery<FireList>(explain ? jobApi(id, "/fires", { from, to, per_page: 1 }) : null, { on: ["fire"], job: id });
  const fire = fires.data?.items[0];
  return (
    <p class="cause">
      <Time at={from} job={id} /> {explain && <Words cause={fire?.failure ?? fire?.cause} job={id} />}
    </p>
  );
}

/** The run by which a job is failing. */
export const failedRunOf = (job: Job) =>
  job.stats?.failed_in_row && job.last_ended?.state !== "succeeded" ? job.last_ended : undefined;

/** `explain` shows the cause of a missed time, which takes a request. */
export function JobCase({ job, explain }: { job: Job; explain: boolean }) {
  const id = jobId(job);
  const run = failedRunOf(job);
  return (
    <li class="case" data-row>
      <div class="case-head">
        <JobLink id={id} />
        <JobState job={job} />
        {run && job.stats?.missed_at && <Badge state="missed" />}
        <div class="actions">
          {run && (
            <a class="button" href={runPage(run.id)}>
              {t("Log")}
            </a>
          )}
          {job.stats?.missed_at && (
            <a class="button" href={ledgerPage(id, {})}>
              {t("Ledger")}
            </a>
          )}
          <ActionButton action={retry(run ? [run] : [])} shortcut="r" />
          <ActionButton action={pause([job])} />
          <ActionButton action={silenceAction({ namespace: job.namespace, job: job.name }, job.silence)} />
        </div>
      </div>
      {job.silence && <p class="muted">{silenceText(job.silence)}</p>}
      {run && <Failing job={job} run={run} />}
      {job.stats?.stall && (
        <p class="cause">
          <Words cause={job.stats.stall} job={id} />
        </p>
      )}
      {job.stats?.missed_at && <Missed job={job} explain={explain} />}
    </li>
  );
}

/** Several jobs that fail with the same cause. `isPartial` means that there may be more of them. */
export function SharedCase({ jobs, isPartial }: { jobs: Job[]; isPartial: boolean }) {
  const [open, setOpen] = useState(false);
  const runs = jobs.flatMap((job) => failedRunOf(job) ?? []).sort((a, b) => jobId(a).localeCompare(jobId(b)));
  const n = jobs.length;
  return (
    <li class="case" data-row>
      <div class="case-head">
        <strong>
          {isPartial ? t("At least {n} jobs with the same cause", { n }) : t("{n} jobs with the same cause", { n })}
        </strong>
        <Badge state="failing" />
        <div class="actions">
          <button aria-expanded={open} onClick={() => setOpen(!open)}>
            {open ? t("Hide the jobs") : t("Show the jobs")}
          </button>
          <ActionButton action={{ ...retry(runs), verb: t("Retry all") }} />
          <ActionButton action={{ ...pause(jobs), verb: t("Pause all") }} />
        </div>
      </div>
      <p class="cause">
        <SharedCause jobs={runs} />
      </p>
      {open && <FailedJobs jobs={runs.map((run) => ({ ...run, run_id: run.id }))} />}
    </li>
  );
}
