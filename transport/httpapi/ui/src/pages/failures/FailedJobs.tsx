import { ActionButton } from "../../actions/ActionDialog";
import { retry, type RunRef } from "../../actions/runs";
import type { FailedJob } from "../../api/schema";
import { pastJobColumn } from "../../components/Links";
import { Table, tightTimeWidth, Unseen, type Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { OutcomeCause } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { jobId, runPage } from "../../urls";
import { commonText } from "./common";

/** The latest failed run of a job. */
export type LatestFailure = Omit<FailedJob, "runs">;

export const runOf = (job: LatestFailure): RunRef => ({ ...job, id: job.run_id, state: "failed" });

/** What the failures of a group have in common. It names no task, node or time that only one of the jobs has. */
export function SharedCause({ jobs }: { jobs: Pick<FailedJob, "namespace" | "job" | "failure" | "error_line">[] }) {
  const [first] = jobs;
  if (!first?.failure) return <>{t("No cause was recorded")}</>;
  const { failure, error_line: line } = first;
  if (failure.kind === "exit" && line)
    return <span class="error-line">{commonText(jobs.map((job) => job.error_line ?? ""))}</span>;
  if (jobs.length > 1) return <>{t("Lost with node {node}", { node: failure.node ?? "" })}</>;
  return <OutcomeCause of={{ failure }} job={jobId(first)} />;
}

/** The failure of one job: its task, and its own line of error output. */
function OwnCause({ job }: { job: LatestFailure }) {
  const { failure, error_line } = job;
  return <OutcomeCause of={{ failure, error_line, tasks_total: Infinity }} job={jobId(job)} />;
}

interface Props<T> {
  jobs: T[];
  /** Columns to show after the job's name. */
  more?: Column<T>[];
}

/** The jobs that have failed with one cause, each with the log and the retry of its latest failure. */
export function FailedJobs<T extends LatestFailure>({ jobs, more = [] }: Props<T>) {
  const columns: Column<T>[] = [
    { ...pastJobColumn(), text: undefined, least: 220 }, // it shares the spare width, so that the columns of all groups line up
    ...more,
    { title: t("Cause"), least: 140, show: "minor", cell: (job) => <OwnCause job={job} /> },
    { title: t("Latest failure"), width: tightTimeWidth(), cell: (job) => <Time at={job.ended_at} job={jobId(job)} /> },
    {
      title: t("Actions"),
      head: <Unseen>{t("Actions")}</Unseen>,
      width: 170,
      cell: (job) => (
        <span class="row-actions">
          <a class="button" href={runPage(job.run_id, { task: job.failure?.task })}>
            {t("Log")}
          </a>
          <ActionButton action={retry([runOf(job)])} shortcut="r" />
        </span>
      ),
    },
  ];
  return <Table tall label={t("Jobs")} columns={columns} rows={jobs} keyOf={jobId} empty="" />;
}
