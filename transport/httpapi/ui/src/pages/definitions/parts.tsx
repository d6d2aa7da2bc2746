// Parts that the pages of pools and calendars share.

import { ActionButton, type Action } from "../../actions/ActionDialog";
import { send } from "../../api/client";
import type { Right } from "../../api/identity";
import { useQuery, type Answer } from "../../api/query";
import type { Job, JobFile, JobList } from "../../api/schema";
import { JobLink } from "../../components/Links";
import { Card, Failure, Notice } from "../../components/Page";
import { Table, timeWidth, type Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { t } from "../../i18n/i18n";
import { navigate } from "../../router";
import { jobId, url } from "../../urls";
import { Editor } from "../apply/Editor";
import { JobState } from "../Jobs";

/** Deletes a pool or a calendar, and opens the list `after`. The node refuses while a job uses the object. */
export function DeleteButton({ name, path, requires, after }: { name: string; path: string; requires: Right; after: string }) {
  const action: Action = {
    verb: t("Delete"),
    dangerous: true,
    body: <p>{t("This cannot be undone. It is refused while a job uses it.")}</p>,
    targets: [{ name, requires, perform: () => send("DELETE", path) }],
    onDone: () => navigate(after),
  };
  return <ActionButton action={action} />;
}

/** Says why an object is not shown. Links in the audit log can outlive their objects. */
export const Absent = ({ of, text }: { of: Answer<unknown>; text: string }) =>
  of.error?.status === 404 ? <Notice tone="info">{text}</Notice> : <Failure of={of} />;

export const Definition = ({ file }: { file: JobFile }) => (
  <Card title={t("Definition")} class="source">
    <Editor label={t("Definition")} text={file.text ?? ""} />
  </Card>
);

/** The number of jobs that the page names. A link leads to all of them. */
const maxUsers = 50;

const columns = (): Column<Job>[] => [
  { title: t("Job"), cell: (job) => <JobLink id={jobId(job)} /> },
  { title: t("State"), width: 150, cell: (job) => <JobState job={job} /> },
  { title: t("Next"), width: timeWidth, show: "minor", cell: (job) => <Time at={job.next} job={jobId(job)} /> },
];

/** The jobs that use a pool, or a calendar of the namespace `ns`. */
export function Users({ ns, ...used }: { ns?: string; pool?: string; calendar?: string }) {
  const address = url("/v1/jobs", { namespace: ns ?? "*", ...used, brief: true, per_page: maxUsers });
  const jobs = useQuery<JobList>(address, { on: ["job"] });
  const total = jobs.data?.total ?? 0;
  const all = total > 0 && (
    <>
      {total > maxUsers && <span class="muted">{t("Only the first {n} are shown.", { n: maxUsers })}</span>}
      <a href={url("/ui/jobs", { ns, ...used })}>{t("{n} job|{n} jobs", { n: total })}</a>
    </>
  );
  return (
    <Card title={t("Jobs that use it")} actions={all} class="users">
      <Failure of={jobs} />
      <Table
        tall
        label={t("Jobs that use it")}
        columns={columns()}
        rows={jobs.data?.items ?? (jobs.error && [])}
        keyOf={jobId}
        empty={!jobs.error && t("No job uses it.")}
      />
    </Card>
  );
}
