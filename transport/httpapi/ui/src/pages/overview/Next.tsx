import { useQuery } from "../../api/query";
import type { JobList } from "../../api/schema";
import { chosenNamespace } from "../../components/Filters";
import { JobLink } from "../../components/Links";
import { Await, Card, Empty } from "../../components/Page";
import { ScheduleWords } from "../../components/ScheduleWords";
import { Relative, Time } from "../../components/Time";
import { language, t } from "../../i18n/i18n";
import { jobId, url } from "../../urls";

/** One row for each job, however often it is due. */
export function Next() {
  const ns = chosenNamespace();
  const address = url("/v1/jobs", { namespace: ns || "*", sort: "next", per_page: 7, brief: true, lang: language.value });
  const answer = useQuery<JobList>(address, { on: ["run", "fire", "job"] });
  const jobs = answer.data?.items.filter((job) => job.next && !job.paused && !job.shadow) ?? [];
  return (
    <Card title={t("Due next")} actions={<a href={url("/ui/jobs", { ns, sort: "next" })}>{t("All")}</a>}>
      <Await of={answer}>
        {() =>
          jobs.length === 0 ? (
            <Empty>{t("Nothing is scheduled.")}</Empty>
          ) : (
            <ul class="list next">
              {jobs.map((job) => (
                <li key={jobId(job)}>
                  <JobLink id={jobId(job)} />
                  <Relative at={job.next} job={jobId(job)} />
                  <small class="clip">
                    <ScheduleWords job={job} />
                  </small>
                  <small>
                    <Time at={job.next} job={jobId(job)} />
                  </small>
                </li>
              ))}
            </ul>
          )
        }
      </Await>
    </Card>
  );
}
