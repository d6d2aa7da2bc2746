import { computed } from "@preact/signals";
import { useQuery } from "../../api/query";
import type { ClusterHealth, Finding } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Await, Card } from "../../components/Page";
import { localised, Words } from "../../components/Words";
import { language, t, word, type Text } from "../../i18n/i18n";
import { status } from "../../live/live";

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
  scaling: "autoscaling",
};

const checkName = (check: string) => (checkLabels[check] ? t(checkLabels[check]) : word(check));

/** The text of a finding. A Chinese text omits the cause of its first problem, so the cause is described here. */
function Result({ finding: { text, problems } }: { finding: Finding }) {
  const cause = language.value === "zh" ? problems?.[0]?.cause : undefined;
  return cause ? <Words cause={cause} frame={(why) => `${localised(text)}：${why}`} /> : <>{localised(text)}</>;
}

/** The results of `rota health`. Failing jobs have their own card. */
export function Health() {
  const answer = useQuery<ClusterHealth>(`/v1/health?skip=failing,missed&lang=${language.value}`, {
    on: ["node", "leader", "notification"],
    every: 5000,
  });
  return (
    <Card title={t("Cluster")} actions={answer.data && <Badge state={answer.data.status} />}>
      <Await of={answer}>
        {({ findings }) => (
          <ul class="list health">
            {findings
              .filter((finding) => finding.status !== "ok")
              .map((finding) => (
                <li key={finding.check}>
                  <Badge state={finding.status}>{checkName(finding.check)}</Badge>
                  <div>
                    <Result finding={finding} />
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
                .filter((finding) => finding.status === "ok")
                .map((finding) => (
                  <span key={finding.check} title={localised(finding.text)}>
                    <Badge state="ok">{checkName(finding.check)}</Badge>
                  </span>
                ))}
            </li>
          </ul>
        )}
      </Await>
    </Card>
  );
}
