import { jobInfo } from "../api/jobInfo";
import { word } from "../i18n/i18n";
import { jobPage, nodePage, runPage, splitJob, type JobId } from "../urls";
import { None } from "./Time";

export function JobName({ id }: { id: JobId }) {
  const { namespace, name } = splitJob(id);
  return (
    <>
      {namespace !== "default" && (
        <>
          <span class="namespace">{namespace}</span>
          <span class="slash">/</span>
        </>
      )}
      <span>{name}</span>
    </>
  );
}

export function JobLink({ id }: { id: JobId }) {
  return (
    <a class="name" href={jobPage(id)} title={id}>
      <JobName id={id} />
    </a>
  );
}

/** A link to a job in a record of the past, which says so if the job has been deleted since. */
export function PastJobLink({ id }: { id: JobId }) {
  return (
    <a class="name" href={jobPage(id)} title={id}>
      <JobName id={id} />
      {jobInfo(id)?.deleted && <small class="tag deleted">{word("deleted")}</small>}
    </a>
  );
}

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
      {known.map((name) => (
        <a key={name} href={nodePage(name)}>
          {name}
        </a>
      ))}
    </span>
  );
}
