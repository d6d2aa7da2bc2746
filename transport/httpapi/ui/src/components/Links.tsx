import type { ComponentChildren } from "preact";
import { isRunner } from "../api/identity";
import { jobInfo } from "../api/jobInfo";
import { t, word } from "../i18n/i18n";
import { jobId, jobLabel, jobPage, nodePage, runPage, splitJob, type JobId } from "../urls";
import type { Column } from "./Table";
import { None } from "./Time";

/** Splits a long name before its last words, which stay visible when the name is cut. Similar names often differ there. */
function splitName(name: string): [start: string, end: string] {
  const [, start = name, end = ""] = /^(.{12,}?)([-_.].{1,11}|.{6})$/u.exec(name.length > 24 ? name : "") ?? [];
  return [start, end];
}

/** The name of a job after its namespace. `children` follow the name on its line. */
export function JobName({ id, children }: { id: JobId; children?: ComponentChildren }) {
  const { namespace, name } = splitJob(id);
  const [start, end] = splitName(name);
  return (
    <>
      {namespace !== "default" && <span class="namespace">{namespace}/</span>}
      <span class="own-name">
        <span>{start}</span>
        {end && <span class="name-end">{end}</span>}
        {children}
      </span>
    </>
  );
}

export function JobLink({ id }: { id: JobId }) {
  return (
    <a class="name" href={jobPage(id)} title={id} aria-label={jobLabel(id)}>
      <JobName id={id} />
    </a>
  );
}

/** A link to a job in a record of the past, which says so if the job has been deleted since. */
export function PastJobLink({ id }: { id: JobId }) {
  if (isRunner(splitJob(id).namespace)) {
    return (
      <span class="name" title={id}>
        <JobName id={id} />
      </span>
    );
  }
  return (
    <a class="name" href={jobPage(id)} title={id}>
      <JobName id={id}>{jobInfo(id)?.deleted && <small class="tag deleted">{word("deleted")}</small>}</JobName>
    </a>
  );
}

/** The column of a table whose rows are past records of jobs. */
export const pastJobColumn = <T extends { namespace: string; job: string; command?: string }>(): Column<T> => ({
  title: t("Job"),
  least: 180,
  text: (row) => row.command ?? jobLabel(jobId(row)),
  // The job of a command is removed when its run ends.
  cell: (row) => (row.command ? <code title={row.command}>{row.command}</code> : <PastJobLink id={jobId(row)} />),
});

/** The first ten characters of an ID are a time, which the runs of one second share. */
export const shortRun = (id: string) => id.slice(0, 14);

export function RunLink({ id }: { id?: string }) {
  if (!id) return <None />;
  return (
    <a class="mono" href={runPage(id)} title={id}>
      {shortRun(id)}
    </a>
  );
}

export function NodeLinks({ names = [] }: { names?: (string | undefined)[] }) {
  const known = names.filter((name) => name !== undefined);
  if (known.length === 0) return <None />;
  return (
    <span class="spaced">
      {known.map((name) =>
        isRunner() ? (
          <span key={name}>{name}</span>
        ) : (
          <a key={name} href={nodePage(name)}>
            {name}
          </a>
        ),
      )}
    </span>
  );
}
