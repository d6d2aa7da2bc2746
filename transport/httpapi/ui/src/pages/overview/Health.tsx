import { computed } from "@preact/signals";
import type { Answer } from "../../api/query";
import type { ClusterHealth, Finding } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Await, Card } from "../../components/Page";
import { localised } from "../../components/Words";
import { t, word, type Text } from "../../i18n/i18n";
import { status } from "../../live/live";
import { needsAttention, ProblemText } from "./ProblemCase";

const advice = computed(() => status.value.advice);

/** A label must make sense beside a tick as well as beside a warning. The other checks are shown by their names. */
const checkLabels: Partial<Record<string, Text>> = {
  outage: "leader availability",
  state: "replicated state",
  starts: "task starts",
  copies: "output copies",
  log_write: "disk speed",
  timings: "Raft timeouts",
  upgrade: "node versions",
  pauses: "bulk pauses",
  waiting: "run queue",
  failing: "job results",
  missed: "scheduled times",
  needs: "needs of jobs",
  expiry: "certificates and tokens",
  scaling: "autoscaling",
};

const checkName = (check: string) => (checkLabels[check] ? t(checkLabels[check]) : word(check));

/** A check needs no text if it has passed, or if its problems are shown under Needs attention. */
const needsText = ({ status, problems = [] }: Finding) => status !== "ok" && !problems.some(needsAttention);

/** The results of `rota health`. */
export function Health({ answer }: { answer: Answer<ClusterHealth> }) {
  return (
    <Card title={t("Cluster")} actions={answer.data && <Badge state={answer.data.status} />}>
      <Await of={answer}>
        {({ findings }) => (
          <ul class="list health">
            {findings.filter(needsText).map((finding) => (
              <li key={finding.check}>
                <Badge state={finding.status}>{checkName(finding.check)}</Badge>
                <div>
                  <ProblemText text={finding.text} problem={finding.problems?.[0]} />
                  {finding.advice && <p class="muted">{localised(finding.advice)}</p>}
                </div>
              </li>
            ))}
            {advice.value && (
              <li>
                <Badge state="degraded">{t("access")}</Badge>
                <div lang="en">{advice.value}</div>
              </li>
            )}
            <li class="fine">
              {findings
                .filter((finding) => !needsText(finding))
                .map((finding) => (
                  <span key={finding.check} title={localised(finding.text)}>
                    <Badge state={finding.status}>{checkName(finding.check)}</Badge>
                  </span>
                ))}
            </li>
          </ul>
        )}
      </Await>
    </Card>
  );
}
