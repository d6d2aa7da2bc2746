import { useEffect, useState } from "preact/hooks";
import { get, send } from "../api/client";
import { denial } from "../api/identity";
import type { Job } from "../api/schema";
import { Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { jobApi, jobId, jobLabel, splitJob, type JobId } from "../urls";
import type { Action } from "./ActionDialog";
import { each } from "./jobs";

/** The dialog looks for the dependents of at most this many jobs, because each request searches all jobs. */
const maxChecked = 20;

/** Warns about the jobs that follow a job, call it or wait for it. */
function Dependents({ id, deleted }: { id: JobId; deleted: JobId[] }) {
  const [found, setFound] = useState<Job>();
  useEffect(() => {
    const request = new AbortController();
    // The warning is optional. If the cluster cannot respond, the deletion reports the error.
    get<Job>(jobApi(id, "", { used_by: true }), request.signal).then(setFound, () => undefined);
    return () => request.abort();
  }, [id]);
  const job = jobLabel(id);
  const remaining = (names?: string[]) => names?.filter((name) => !deleted.includes(jobId({ ...splitJob(id), name }))).join(", ");
  const followers = remaining(found?.followed_by);
  const users = remaining(found?.used_by);
  return (
    <>
      {followers && (
        <Notice tone="warn">
          {t("These jobs run after {job}, which will no longer trigger them: {jobs}.", { job, jobs: followers })}
        </Notice>
      )}
      {users && (
        <Notice tone="warn">
          {t("These jobs have tasks that call {job} or wait for it, and those tasks will fail: {jobs}.", { job, jobs: users })}
        </Notice>
      )}
    </>
  );
}

function Warnings({ jobs }: { jobs: Job[] }) {
  const deleted = jobs.filter(({ namespace }) => !denial({ to: "apply", namespace })).map(jobId);
  return (
    <>
      {deleted.slice(0, maxChecked).map((id) => (
        <Dependents key={id} id={id} deleted={deleted} />
      ))}
      {deleted.length > maxChecked && (
        <p>{t("Only the first {n} jobs were checked for other jobs that depend on them.", { n: maxChecked })}</p>
      )}
    </>
  );
}

export const deleteJobs = (jobs: Job[]): Action => ({
  verb: t("Delete"),
  icon: "cross",
  dangerous: true,
  body: (
    <>
      <p>
        {t(
          "Active runs are cancelled, and all runs are removed. The ledger and the versions are kept, so you can restore the job.",
        )}
      </p>
      <Warnings jobs={jobs} />
    </>
  ),
  targets: each(
    jobs.filter((job) => !job.deleting),
    (id) => send("DELETE", jobApi(id)),
    "apply",
  ),
});
