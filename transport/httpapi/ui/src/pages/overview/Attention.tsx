// The problems that a person should act on: since when, why, and what to do.

import { useState } from "preact/hooks";
import { useQuery, type Answer } from "../../api/query";
import type { ClusterHealth, Job, JobList, Problem } from "../../api/schema";
import { chosenNamespace } from "../../components/Filters";
import { Await, Card, Empty } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { jobId, url } from "../../urls";
import { failedRunOf, JobCase, SharedCase } from "./JobCase";
import { jobOf, needsAttention, ProblemCase } from "./ProblemCase";

const maxCases = 8;
/** The number of problems that the overview requests for each check. */
export const maxProblems = 400;

const isJobResult = ({ kind }: Problem) => kind === "job_failing" || kind === "job_missed";

/** A job that has both failed and missed a time is one case. Results come last, after their possible causes. */
const keyOf = (p: Problem) =>
  (isJobResult(p) ? ["result", jobOf(p)] : ["problem", p.kind, p.namespace, p.subject, p.run_id, p.cause?.task]).join(" ");

/** One entry of the list. `jobs` has the job whose result the problem is, and the jobs that fail with the same cause. */
interface Case {
  problem: Problem;
  jobs: Job[];
}

/** The ID of a job's cause of failure, unless the job has other problems that a shared entry would hide. */
const sharedCauseOf = (job?: Job) =>
  job && failedRunOf(job) && !job.last_ended?.other_failures && !job.stats?.missed_at && !job.stats?.stall && !job.silence
    ? job.failure_group
    : undefined;

const caseKey = ({ problem, jobs }: Case) => (jobs.length > 1 ? `result ! ${sharedCauseOf(jobs[0]) ?? ""}` : keyOf(problem));

/** Rows that changed places with each failure would be clicked by mistake. */
const inFixedOrder = (cases: Case[]) => cases.sort((a, b) => caseKey(a).localeCompare(caseKey(b)));

/** Takes problems from each check in turn, so that many problems of one check do not hide the others. */
function problemsOf(health?: ClusterHealth): Problem[] {
  const ranked = (health?.findings ?? []).flatMap(({ problems = [] }) =>
    problems.filter(needsAttention).map((problem, rank) => ({ problem, rank })),
  );
  return [...new Map(ranked.sort((a, b) => a.rank - b.rank).map(({ problem }) => [keyOf(problem), problem])).values()];
}

function casesOf(problems: Problem[], details: Job[] = []): Case[] {
  const jobs = new Map(details.map((job) => [jobId(job), job]));
  const cases = new Map<string, Case>();
  for (const problem of problems) {
    const job = isJobResult(problem) ? jobs.get(jobOf(problem) ?? "") : undefined;
    const key = sharedCauseOf(job) ?? keyOf(problem);
    const found = cases.get(key) ?? { problem, jobs: [] };
    if (job) found.jobs.push(job);
    cases.set(key, found);
  }
  return [...cases.values()];
}

export function Attention({ health }: { health: Answer<ClusterHealth> }) {
  const [showSilenced, setShowSilenced] = useState(false);
  const [showAll, setShowAll] = useState(false);
  const ns = chosenNamespace();
  const state = "failing,missed";
  const address = url("/v1/jobs", { namespace: ns || "*", state, sort: "-last_end", per_page: maxProblems });
  const details = useQuery<JobList>(address, { on: ["run", "fire", "job", "audit"] }).data;
  const all = casesOf(problemsOf(health.data), details?.items);
  const loud = all.filter(({ problem }) => !problem.silenced_until);
  const silenced = all.filter(({ problem }) => problem.silenced_until);
  const shown = loud.slice(0, showAll ? undefined : maxCases);
  // Silenced problems come first, so that they appear next to the button that shows them.
  const cases = [...(showSilenced ? inFixedOrder(silenced) : []), ...inFixedOrder(shown)];
  const actions = (
    <>
      {silenced.length > 0 && (
        <button class="link" aria-expanded={showSilenced} onClick={() => setShowSilenced(!showSilenced)}>
          {showSilenced ? t("Hide silenced") : t("Show {n} silenced", { n: silenced.length })}
        </button>
      )}
      {loud.length > shown.length && (
        <button class="link" onClick={() => setShowAll(true)}>
          {t("Show {n} more", { n: loud.length - shown.length })}
        </button>
      )}
      {all.some(({ problem }) => isJobResult(problem)) && <a href={url("/ui/jobs", { ns, state })}>{t("All failing jobs")}</a>}
      <a href={url("/ui/failures", { ns })}>{t("Failures of the last day")}</a>
    </>
  );
  const explained = [...loud.slice(0, maxCases), ...silenced.slice(0, maxCases)];
  const row = (entry: Case) => {
    const { problem, jobs } = entry;
    const key = caseKey(entry);
    if (jobs.length > 1) return <SharedCase key={key} jobs={jobs} isPartial={!!details?.next_page_token} />;
    return jobs[0] ? (
      <JobCase key={key} job={jobs[0]} explain={explained.includes(entry)} />
    ) : (
      <ProblemCase key={key} problem={problem} />
    );
  };
  const empty = silenced.length > 0 ? t("All current problems are silenced.") : t("Nothing needs attention.");
  return (
    <Card title={t("Needs attention")} actions={actions} class="attention">
      <Await of={health}>{() => (cases.length === 0 ? <Empty>{empty}</Empty> : <ul class="list">{cases.map(row)}</ul>)}</Await>
    </Card>
  );
}
