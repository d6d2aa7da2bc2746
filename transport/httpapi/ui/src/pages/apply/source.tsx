// Reads the job that the form or the editor changes, and says where it came from.

import { useEffect, useState } from "preact/hooks";
import { asApiError, send } from "../../api/client";
import { useQuery, type Answer } from "../../api/query";
import type { ExpectedVersion, Job, JobFile, JobVersion, JobVersionList, Plan, PutAnswer } from "../../api/schema";
import { Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { jobApi, type JobId } from "../../urls";
import type { JobSpec } from "../form/draft";

/** The name that the history shows as the file of a version that the form has saved. */
export const formFile = "(form)";

/**
 * Reads a job once, without the notify blocks that it gets from its namespace. Unlike a query, it keeps large numbers
 * exact, so that the spec can be sent back.
 */
export async function readJob(id: JobId, version?: number): Promise<Job> {
  const job = await send<Job>("GET", jobApi(id, "", { version }));
  if (job.inherits_notify && job.spec) job.spec.notify = job.spec.notify?.filter(({ task }) => task);
  return job;
}

/** Applies the body of a plan, unless one of the jobs no longer has the expected version. */
export function applyPlan({ apply }: Plan, expect: ExpectedVersion[]): Promise<PutAnswer> {
  return send("PUT", "/v1/jobs", { ...apply, expect: expect.length > 0 ? expect : undefined });
}

export const printJob = async (job: JobSpec) => (await send<JobFile>("POST", "/v1/print", { job })).text ?? "";

/** A version of a job as HCL that has values in place of variables. Version 0 reads nothing. */
export function useGenerated(id: JobId, version: number): Answer<string> {
  const wanted = `${id} ${version}`;
  const [answer, setAnswer] = useState<Answer<string>>({});
  useEffect(() => {
    if (!version) return;
    let outdated = false;
    readJob(id, version)
      .then(({ spec = {} }) => printJob(spec))
      .then(
        (data) => outdated || setAnswer({ data, of: wanted }),
        (failure: unknown) => outdated || setAnswer({ error: asApiError(failure), of: wanted }),
      );
    return () => {
      outdated = true;
    };
  }, [id, version, wanted]);
  return answer.of === wanted ? answer : {};
}

/** The versions of a job, newest first. The list is empty for a new job, and until it has been read. */
export function useVersions(id: JobId): JobVersion[] {
  const address = id ? jobApi(id, "/versions") : null;
  const { data, of } = useQuery<JobVersionList>(address, { on: ["job"], job: id });
  return (of === address && data?.items) || [];
}

/** Abbreviates the hash of a commit. */
export const shortCommit = (commit: string) => commit.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/, "$1");

/** Warns that applying a job's file again will undo an edit. The form also loses the file's comments and variables. */
export function OriginNotice({ versions, form }: { versions: JobVersion[]; form?: boolean }) {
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
