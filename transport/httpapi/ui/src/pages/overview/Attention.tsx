// One case for each job that fails or has missed a time: since when, how often, why, and what to do.

import { useState } from "preact/hooks";
import { ActionButton } from "../../actions/ActionDialog";
import { pause } from "../../actions/jobs";
import { retry } from "../../actions/runs";
import { mute, unmute } from "../../actions/silences";
import { useQuery } from "../../api/query";
import type { FireList, Job, JobList, LogLines, Run, RunRecord } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { JobLink } from "../../components/Links";
import { Await, Card, Empty } from "../../components/Page";
import { Time } from "../../components/Time";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { jobApi, jobId, ledgerPage, runApi, runPage, url } from "../../urls";
import { JobState, silenceText } from "../Jobs";

const maxCases = 8;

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
      <p class="cause">
        <Words cause={run.failure} text={run.reason} job={id} />
      </p>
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

function Missed({ job }: { job: Job }) {
  const id = jobId(job);
  const fires = useQuery<FireList>(jobApi(id, "/fires", { reason: "missed", per_page: 1 }), { on: ["fire"], job: id });
  return (
    <p class="cause">
      <Time at={job.stats?.missed_at} job={id} /> <Words cause={fires.data?.items[0]?.cause} job={id} />
    </p>
  );
}

function Case({ job }: { job: Job }) {
  const id = jobId(job);
  const run = job.stats?.failed_in_row ? job.last_ended : undefined;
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
            <a class="button" href={ledgerPage(id, { reason: "missed" })}>
              {t("Ledger")}
            </a>
          )}
          <ActionButton action={retry(run ? [run] : [])} shortcut="r" />
          <ActionButton action={pause([job])} />
          <ActionButton action={job.silence ? unmute(job.silence) : mute(job)} />
        </div>
      </div>
      {job.silence && <p class="muted">{silenceText(job.silence)}</p>}
      {run && <Failing job={job} run={run} />}
      {job.stats?.stall && (
        <p class="cause">
          <Words cause={job.stats.stall} job={id} />
        </p>
      )}
      {job.stats?.missed_at && <Missed job={job} />}
    </li>
  );
}

export function Attention() {
  const [showMuted, setShowMuted] = useState(false);
  const state = "failing,missed";
  const address = url("/v1/jobs", { namespace: "*", state, sort: "-last_end", per_page: 8 * maxCases });
  const answer = useQuery<JobList>(address, { on: ["run", "fire", "job", "audit"] });
  const all = answer.data?.items.filter((job) => !job.paused) ?? [];
  const loud = all.filter((job) => !job.silence);
  const muted = all.filter((job) => job.silence);
  // The newest cases, in the order of their names: rows that changed places with each failure would be hit by mistake.
  const byName = (jobs: Job[]) => jobs.sort((a, b) => jobId(a).localeCompare(jobId(b)));
  // Muted jobs come first, so that they appear next to the button that shows them.
  const cases = [...(showMuted ? byName(muted) : []), ...byName(loud.slice(0, maxCases))];
  const total = answer.data?.total ?? 0;
  const actions = (
    <>
      {muted.length > 0 && (
        <button class="link" aria-expanded={showMuted} onClick={() => setShowMuted(!showMuted)}>
          {showMuted ? t("Hide muted") : t("Show {n} muted", { n: muted.length })}
        </button>
      )}
      {total > 0 && <a href={url("/ui/jobs", { state })}>{t("All {n}", { n: total })}</a>}
    </>
  );
  return (
    <Card title={t("Needs attention")} actions={actions} class="attention">
      <Await of={answer}>
        {() =>
          cases.length === 0 ? (
            <Empty>
              {total > 0
                ? t("All recent problems belong to paused or muted jobs.")
                : t("No job is failing or has missed a scheduled time.")}
            </Empty>
          ) : (
            <ul class="list">
              {cases.map((job) => (
                <Case key={jobId(job)} job={job} />
              ))}
            </ul>
          )
        }
      </Await>
    </Card>
  );
}
