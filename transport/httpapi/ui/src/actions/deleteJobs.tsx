import { send } from "../api/client";
import { denial } from "../api/identity";
import type { Job } from "../api/schema";
import { t } from "../i18n/i18n";
import { jobApi } from "../urls";
import type { Action } from "./ActionDialog";
import { Consequences } from "./Consequences";
import { each } from "./jobs";

const deletable = (jobs: Job[]) =>
  jobs.filter(({ namespace }) => !denial({ to: "apply", namespace })).map(({ namespace, name }) => ({ namespace, name }));

export const deleteJobs = (jobs: Job[]): Action => ({
  verb: t("Delete"),
  icon: "cross",
  dangerous: true,
  body: (
    <>
      <p>
        {t(
          "Active runs are cancelled, and all runs move to the archive. The ledger and the versions are kept, so you can restore the job.",
        )}
      </p>
      <Consequences dryRun="/v1/dry-run" body={{ deleting: deletable(jobs) }} />
    </>
  ),
  targets: each(
    jobs.filter((job) => !job.deleting),
    (id) => send("DELETE", jobApi(id)),
    "apply",
  ),
});
