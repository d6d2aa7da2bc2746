import { useQuery } from "../../api/query";
import type { JobVersionList } from "../../api/schema";
import { Notice } from "../../components/Page";
import { formFile } from "../../edit/objects";
import { t } from "../../i18n/i18n";
import { jobApi, type JobId } from "../../urls";

/** Abbreviates the hash of a commit. */
export const shortCommit = (commit: string) => commit.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/, "$1");

/** Warns that applying a job's file again will undo an edit. The form also loses the file's comments and variables. */
export function OriginNotice({ job, form }: { job: JobId; form: boolean }) {
  const address = job ? jobApi(job, "/versions") : null;
  const { data, of } = useQuery<JobVersionList>(address, { on: ["job"], job });
  const versions = (of === address && data?.items) || [];
  const { file = "", commit } = versions.find((version) => version.commit) ?? versions[0] ?? {};
  if (commit) {
    return (
      <Notice tone="warn">
        {t(
          "This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.",
          { file, commit: shortCommit(commit) },
        )}
      </Notice>
    );
  }
  if (!form || !file || file === formFile) return null;
  return (
    <Notice tone="info">
      {t("This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.", {
        file,
      })}
    </Notice>
  );
}
