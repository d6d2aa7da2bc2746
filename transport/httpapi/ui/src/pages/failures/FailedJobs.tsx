import { ActionButton } from "../../actions/ActionDialog";
import { retry, type RunRef } from "../../actions/runs";
import type { FailedJob } from "../../api/schema";
import { pastJobColumn } from "../../components/Links";
import { Table, tightTimeWidth, Unseen, type Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { t } from "../../i18n/i18n";
import { jobId, runPage } from "../../urls";

/** The latest failed run of a job. */
export type LatestFailure = Omit<FailedJob, "runs">;

export const runOf = (job: LatestFailure): RunRef => ({ ...job, id: job.run_id, state: "failed" });

interface Props<T> {
  jobs: T[];
  /** Columns to show after the job's name. */
  more?: Column<T>[];
}

/** The jobs that have failed with one cause, each with the log and the retry of its latest failure. */
export function FailedJobs<T extends LatestFailure>({ jobs, more = [] }: Props<T>) {
  const columns: Column<T>[] = [
    { ...pastJobColumn(), text: undefined }, // it takes all the spare width, so that the columns of all groups line up
    ...more,
    { title: t("Latest failure"), width: tightTimeWidth(), cell: (job) => <Time at={job.ended_at} job={jobId(job)} /> },
    {
      title: t("Actions"),
      head: <Unseen>{t("Actions")}</Unseen>,
      width: 170,
      cell: (job) => (
        <span class="row-actions">
          <a class="button" href={runPage(job.run_id)}>
            {t("Log")}
          </a>
          <ActionButton action={retry([runOf(job)])} shortcut="r" />
        </span>
      ),
    },
  ];
  return <Table tall label={t("Jobs")} columns={columns} rows={jobs} keyOf={jobId} empty="" />;
}
