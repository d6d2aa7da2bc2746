// The failed runs of a period, grouped by their cause.

import { ActionButton } from "../../actions/ActionDialog";
import { retry } from "../../actions/runs";
import { useQuery } from "../../api/query";
import type { FailedJob, FailureGroup, Failures as Report } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Filters, jobFilter, JobFilters } from "../../components/Filters";
import { Incomplete } from "../../components/Incomplete";
import { Await, Card, Empty, Notice, Page } from "../../components/Page";
import { RangeFilter } from "../../components/RangeFilter";
import type { Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { count, t } from "../../i18n/i18n";
import { navigate, numberParam, param, params, withParams } from "../../router";
import { url, type Params } from "../../urls";
import { FailedJobs, runOf, SharedCause } from "./FailedJobs";

const defaultPeriod = "-24h";
/** A group shows this many jobs until it is opened. */
const fewJobs = 3;
const groupsPerPage = 50;

/** A number of runs. It links to them, unless the report has not counted all runs. */
function RunCount({ report, filter, children }: { report: Report; filter?: Params; children: string }) {
  if (report.truncated) return <span>{children}</span>;
  const jobs = { ns: param("ns"), job: param("job"), q: param("q"), label: params("label") };
  const runs = { ...jobs, failure_group: "any", by: "ended", from: report.from, to: report.to, ...filter };
  return <a href={url("/ui/runs", runs)}>{children}</a>;
}

const runsText = (n: number) => t("{n} failed run|{n} failed runs", { n });

const jobColumns = (report: Report, group: FailureGroup): Column<FailedJob>[] => [
  {
    title: t("State"),
    width: 136,
    cell: (job) => (job.failing ? <Badge state="failing" /> : <Badge state="none">{t("past failure")}</Badge>),
  },
  {
    title: t("Failed runs"),
    width: 100,
    show: "minor",
    cell: ({ namespace, job, runs }) => (
      <RunCount report={report} filter={{ failure_group: group.id, ns: namespace, job }}>
        {count(runs)}
      </RunCount>
    ),
  },
];

function Group({ report, group }: { report: Report; group: FailureGroup }) {
  const { id, jobs, failure } = group;
  const open = param("open") === id;
  const failing = jobs.filter(({ failing }) => failing).map(runOf);
  const retryAll = failing.length > 1 && <ActionButton action={{ ...retry(failing), verb: t("Retry all failing jobs") }} />;
  return (
    <Card
      title={group.retry_cancelled ? t("The run failed, and its retry was cancelled") : <SharedCause jobs={jobs} />}
      actions={retryAll}
      class="failure"
    >
      <p class="spaced muted">
        <RunCount report={report} filter={{ failure_group: id }}>
          {runsText(group.runs)}
        </RunCount>
        <span>{t("{n} job|{n} jobs", { n: jobs.length })}</span>
        {group.runs > 1 && (
          <span>
            <Time at={group.first_at} /> – <Time at={group.last_at} />
          </span>
        )}
        {!!failure?.exit_code && group.error_line && <span>{t("exit code {code}", { code: String(failure.exit_code) })}</span>}
        {failure?.kind !== "exit" && jobs.length === 1 && <span class="error-line">{jobs[0]?.error_line}</span>}
      </p>
      <FailedJobs jobs={open ? jobs : jobs.slice(0, fewJobs)} more={jobColumns(report, group)} />
      {jobs.length > fewJobs && (
        <div class="card-foot">
          <button class="link" aria-expanded={open} onClick={() => navigate(withParams({ open: open ? null : id }))}>
            {open ? t("Show fewer") : t("Show {n} more", { n: jobs.length - fewJobs })}
          </button>
        </div>
      )}
    </Card>
  );
}

function Groups({ report }: { report: Report }) {
  const shown = numberParam("groups") || groupsPerPage;
  return (
    <>
      <Incomplete of={report} />
      {report.truncated && (
        <Notice tone="warn">
          {t("Only the newest {n} failures are counted. Choose a shorter period for the others.", { n: report.runs })}
        </Notice>
      )}
      {report.runs === 0 && (
        <Empty>{report.incomplete ? t("None of the stored records match.") : t("No run has failed in this period.")}</Empty>
      )}
      {report.groups.slice(0, shown).map((group) => (
        <Group key={group.id} report={report} group={group} />
      ))}
      {report.groups.length > shown && (
        <button onClick={() => navigate(withParams({ groups: shown + groupsPerPage }))}>{t("Show more causes")}</button>
      )}
    </>
  );
}

export function Failures() {
  const address = url("/v1/failures", { ...jobFilter(), from: param("from") || defaultPeriod, to: param("to") });
  const answer = useQuery<Report>(address, { on: ["run"] });
  const report = answer.data;
  const totals = !!report?.runs && (
    <span class="spaced muted">
      <RunCount report={report}>{runsText(report.runs)}</RunCount>
      {t("{n} cause|{n} causes", { n: report.groups.length })}
    </span>
  );
  return (
    <Page title={t("Failures")} aside={totals}>
      <Filters>
        <JobFilters />
        <RangeFilter usual={defaultPeriod} />
      </Filters>
      <Await of={answer}>{(data) => <Groups report={data} />}</Await>
    </Page>
  );
}
