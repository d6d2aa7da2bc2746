// The problems that a person should act on: since when, why, and what to do.

import { useState } from "preact/hooks";
import { ActionButton } from "../../actions/ActionDialog";
import { pause } from "../../actions/jobs";
import { retry } from "../../actions/runs";
import { mute, unmute } from "../../actions/silences";
import { useQuery, type Answer } from "../../api/query";
import type { ClusterHealth, FireList, Job, JobList, LogLines, Problem, Run, RunRecord } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { JobLink } from "../../components/Links";
import { Await, Card, Empty } from "../../components/Page";
import { Time } from "../../components/Time";
import { Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { jobApi, jobId, ledgerPage, runApi, runPage, url } from "../../urls";
import { JobState, silenceText } from "../Jobs";
import { jobOf, needsAttention, ProblemCase } from "./ProblemCase";

const maxCases = 8;
/** The number of problems that the overview requests for each check. */
export const maxProblems = 8 * maxCases;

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
  const from = job.stats?.missed_at ?? "";
  const to = new Date(Date.parse(from) + 1).toISOString();
  const fires = useQuery<FireList>(jobApi(id, "/fires", { from, to, per_page: 1 }), { on: ["fire"], job: id });
  const fire = fires.data?.items[0];
  return (
    <p class="cause">
      <Time at={from} job={id} /> <Words cause={fire?.failure ?? fire?.cause} job={id} />
    </p>
  );
}

function Case({ job }: { job: Job }) {
  const id = jobId(job);
  const run = job.stats?.failed_in_row && job.last_ended?.state !== "succeeded" ? job.last_ended : undefined;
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

const isJobResult = ({ kind }: Problem) => kind === "job_failing" || kind === "job_missed";

/** A job that has both failed and missed a time is one case. Results come last, after their possible causes. */
const keyOf = (p: Problem) =>
  (isJobResult(p) ? ["result", jobOf(p)] : ["problem", p.kind, p.namespace, p.subject, p.run_id, p.cause?.task]).join(" ");

/** Rows that changed places with each failure would be clicked by mistake. */
const inFixedOrder = (problems: Problem[]) => problems.sort((a, b) => keyOf(a).localeCompare(keyOf(b)));

/** Takes problems from each check in turn, so that many problems of one check do not hide the others. */
function casesOf(health?: ClusterHealth): Problem[] {
  const ranked = (health?.findings ?? []).flatMap(({ problems = [] }) =>
    problems.filter(needsAttention).map((problem, rank) => ({ problem, rank })),
  );
  return [...new Map(ranked.sort((a, b) => a.rank - b.rank).map(({ problem }) => [keyOf(problem), problem])).values()];
}

export function Attention({ health }: { health: Answer<ClusterHealth> }) {
  const [showMuted, setShowMuted] = useState(false);
  const [showAll, setShowAll] = useState(false);
  const state = "failing,missed";
  const address = url("/v1/jobs", { namespace: "*", state, sort: "-last_end", per_page: maxProblems });
  const details = useQuery<JobList>(address, { on: ["run", "fire", "job", "audit"] }).data;
  const all = casesOf(health.data);
  const loud = all.filter((problem) => !problem.silenced_until);
  const muted = all.filter((problem) => problem.silenced_until);
  const shown = loud.slice(0, showAll ? undefined : maxCases);
  // Muted problems come first, so that they appear next to the button that shows them.
  const cases = [...(showMuted ? inFixedOrder(muted) : []), ...inFixedOrder(shown)];
  const actions = (
    <>
      {muted.length > 0 && (
        <button class="link" aria-expanded={showMuted} onClick={() => setShowMuted(!showMuted)}>
          {showMuted ? t("Hide muted") : t("Show {n} muted", { n: muted.length })}
        </button>
      )}
      {loud.length > shown.length && (
        <button class="link" onClick={() => setShowAll(true)}>
          {t("Show {n} more", { n: loud.length - shown.length })}
        </button>
      )}
      {all.some(isJobResult) && <a href={url("/ui/jobs", { state })}>{t("All failing jobs")}</a>}
    </>
  );
  const row = (problem: Problem) => {
    const job = isJobResult(problem) && details?.items.find((item) => jobId(item) === jobOf(problem));
    return job ? <Case key={keyOf(problem)} job={job} /> : <ProblemCase key={keyOf(problem)} problem={problem} />;
  };
  const empty = muted.length > 0 ? t("All current problems are muted.") : t("Nothing needs attention.");
  return (
    <Card title={t("Needs attention")} actions={actions} class="attention">
      <Await of={health}>{() => (cases.length === 0 ? <Empty>{empty}</Empty> : <ul class="list">{cases.map(row)}</ul>)}</Await>
    </Card>
  );
}
