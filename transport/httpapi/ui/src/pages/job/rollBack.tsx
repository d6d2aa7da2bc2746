import type { Action } from "../../actions/ActionDialog";
import { Consequences } from "../../actions/Consequences";
import { inNamespaceOf } from "../../actions/jobs";
import { ApiError, send } from "../../api/client";
import type { RolledBack } from "../../api/schema";
import { Changes } from "../../components/Changes";
import { Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { jobApi, jobLabel, type JobId } from "../../urls";

function Effect({ of: { changed, changes } }: { of: RolledBack }) {
  if (!changed) return <Notice tone="info">{t("The job already has these settings, so a rollback changes nothing.")}</Notice>;
  return (
    <>
      <p>{t("This version is applied again as a new version. Your job file is not changed.")}</p>
      {changes.length > 0 && <Changes changes={changes} />}
    </>
  );
}

/** The dialog shows the result of a dry run of the rollback itself, which can differ from a comparison of the versions. */
export const rollBack = (id: JobId, version: number): Action => ({
  verb: t("Roll back to version {version}", { version: String(version) }),
  icon: "retry",
  body: (
    <Consequences dryRun={jobApi(id, "/rollback", { dry_run: true })} body={{ version }}>
      {(result: RolledBack) => <Effect of={result} />}
    </Consequences>
  ),
  targets: [
    {
      name: jobLabel(id),
      requires: inNamespaceOf(id, "apply"),
      perform: async () => {
        const { changed } = await send<RolledBack>("POST", jobApi(id, "/rollback"), { version });
        if (!changed) throw new ApiError(t("Nothing was changed, and no version was created."));
      },
    },
  ],
});
