import type { Problem } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { JobLink, NodeLinks } from "../../components/Links";
import { Time } from "../../components/Time";
import { localised, Words } from "../../components/Words";
import { language, t } from "../../i18n/i18n";
import { now } from "../../time/clock";
import { jobId, runPage } from "../../urls";

/** Whether a person should act: the problem is due for an alert, or it is an approval. */
export const needsAttention = ({ kind, severity, overdue_at: overdueAt }: Problem) =>
  kind === "approval" || (severity !== "info" && (!overdueAt || Date.parse(overdueAt) <= now.peek()));

export const jobOf = ({ namespace, job }: Problem) => (namespace && job ? jobId({ namespace, job }) : undefined);

/** A Chinese text omits the cause of its problem, so the cause is described here. */
export function ProblemText({ text, problem }: { text: string; problem?: Problem }) {
  const cause = language.value === "zh" && !problem?.overdue_at ? problem?.cause : undefined;
  return cause ? <Words cause={cause} frame={(why) => `${localised(text)}：${why}`} /> : <>{localised(text)}</>;
}

export function ProblemCase({ problem }: { problem: Problem }) {
  const { kind, severity = "degraded", node, run_id: run, since, fix } = problem;
  const job = jobOf(problem);
  return (
    <li class="case" data-row data-kind={kind}>
      <div class="case-head">
        {job ? <JobLink id={job} /> : node && <NodeLinks names={[node]} />}
        <Badge state={kind === "approval" && severity === "info" ? kind : severity} />
        {since && (
          <span class="muted">
            {t("Since")} <Time at={since} />
          </span>
        )}
        {run && (
          <div class="actions">
            <a class="button" href={runPage(run, { task: problem.cause?.task })}>
              {t("Open the run")}
            </a>
          </div>
        )}
      </div>
      {problem.question && <p class="question">{problem.question}</p>}
      <p class="cause">
        <ProblemText text={problem.text} problem={problem} />
      </p>
      {fix && kind !== "approval" && <p class="muted">{localised(fix)}</p>}
    </li>
  );
}
