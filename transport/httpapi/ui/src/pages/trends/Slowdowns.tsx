// The tasks of all jobs that have become slower.

import { useQuery } from "../../api/query";
import type { Slowdowns as Report, SlowerTask } from "../../api/schema";
import { Filters, jobFilter, JobFilters } from "../../components/Filters";
import { Incomplete } from "../../components/Incomplete";
import { JobName } from "../../components/Links";
import { Failure, Notice, Page } from "../../components/Page";
import { Table, type Column } from "../../components/Table";
import { t } from "../../i18n/i18n";
import { param } from "../../router";
import { minute } from "../../time/wallclock";
import { zoneFor } from "../../time/zone";
import { jobId, jobPage, url } from "../../urls";
import { Change, ChangeNote, Length } from "./Change";
import { RangeChoice, rangeQuery } from "./range";

const trendPage = ({ job }: SlowerTask, task?: string) => jobPage(jobId(job), "trends", { range: param("range"), task });

const columns = (): Column<SlowerTask>[] => [
  {
    title: t("Task"),
    share: 18,
    cell: (row) => (
      <a href={trendPage(row, row.task)} title={row.task}>
        {row.task}
      </a>
    ),
  },
  { title: t("Difference"), width: 230, sorted: "descending", cell: ({ change }) => <Change of={change} /> },
  {
    title: t("Job"),
    cell: (row) => (
      <a class="name trend-job" href={trendPage(row)} title={jobId(row.job)}>
        <JobName id={jobId(row.job)} />
      </a>
    ),
  },
  { title: t("At first"), width: 100, show: "minor", cell: ({ change }) => <Length of={change.before} /> },
  { title: t("Usually"), width: 100, show: "minor", cell: ({ change }) => <Length of={change.usual} /> },
];

/** Says in which ways a report is partial. */
function Omissions({ report }: { report: Report }) {
  const { tasks, total, skipped_jobs: skipped } = report;
  const notices = [
    skipped &&
      t("{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.", {
        n: skipped,
      }),
    report.more_tasks && t("A job has so many tasks that some were not examined."),
    total > tasks.length &&
      t("These are the largest {n} of {total} slowdowns. Filter to see the others.", { n: tasks.length, total }),
  ].filter(Boolean);
  return notices.length > 0 ? <Notice tone="warn">{notices.join(" ")}</Notice> : null;
}

export function Slowdowns() {
  const address = url("/v1/slowdowns", { ...jobFilter(), ...rangeQuery(zoneFor()) });
  const answer = useQuery<Report>(address, { every: 5 * minute });
  const report = answer.data;
  return (
    <Page title={t("Trends")} aside={<span class="muted">{t("Tasks that have become slower")}</span>} fill>
      <Filters>
        <JobFilters />
        <RangeChoice />
      </Filters>
      <Failure of={answer} />
      <Incomplete of={report} />
      {report && <Omissions report={report} />}
      {(report ?? !answer.error) && (
        <Table
          main
          label={t("Tasks that have become slower")}
          columns={columns()}
          rows={report?.tasks}
          outdated={answer.of !== address}
          keyOf={({ job, task }) => `${jobId(job)} ${task}`}
          empty={t("No task of {n} job has become slower.|No task of {n} jobs has become slower.", { n: report?.jobs ?? 0 })}
        />
      )}
      <ChangeNote />
    </Page>
  );
}
