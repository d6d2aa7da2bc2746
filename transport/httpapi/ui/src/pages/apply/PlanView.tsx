import type { ApiError } from "../../api/client";
import type {
  DeclaredResult,
  Diagnostic,
  ImportNote,
  ObjectChanges,
  Plan,
  PlannedJob,
  PoolResult,
  PutAnswer,
  ReceiverResult,
  TimeChange,
} from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Changes } from "../../components/Changes";
import { JobLink, JobName } from "../../components/Links";
import { Empty, Facts, Notice } from "../../components/Page";
import { Time } from "../../components/Time";
import { t } from "../../i18n/i18n";
import { jobId } from "../../urls";

const maxShown = 100;

export const hasChanges = ({ jobs, pools = [], receivers = [], declared = [] }: Plan) =>
  jobs.some((job) => job.action !== "none") || [...pools, ...receivers, ...declared].some(({ changed }) => changed);

const actionOf = ({ created, changed }: Pick<PoolResult, "created" | "changed">) =>
  created ? "create" : changed ? "update" : "none";

const More = ({ of }: { of: unknown[] }) =>
  of.length > maxShown ? <Empty>{t("and {n} more", { n: of.length - maxShown })}</Empty> : null;

function Warnings({ of = [] }: { of?: string[] }) {
  return (
    <>
      {of.slice(0, maxShown).map((warning) => (
        <Notice key={warning} tone="warn">
          {warning}
        </Notice>
      ))}
    </>
  );
}

export function Diagnostics({ error, onReveal }: { error: ApiError; onReveal: (place: Diagnostic) => void }) {
  if (error.diagnostics.length === 0) return <Notice tone="bad">{error.message}</Notice>;
  return (
    <>
      {error.diagnostics.slice(0, maxShown).map((diagnostic, i) => (
        <Notice key={i} tone={diagnostic.warning ? "warn" : "bad"}>
          {diagnostic.line > 0 && (
            <button class="link place" onClick={() => onReveal(diagnostic)}>
              {diagnostic.file}:{diagnostic.line}:{diagnostic.column}
            </button>
          )}{" "}
          <strong lang="en">{diagnostic.summary}</strong>
          <p lang="en">{diagnostic.detail}</p>
        </Notice>
      ))}
      <More of={error.diagnostics} />
    </>
  );
}

function Times({ change }: { change: TimeChange }) {
  const time = (at: TimeChange["last_run"]) => <Time at={at} zone={change.timezone} />;
  return (
    <Facts
      rows={[
        [t("Last run"), time(change.last_run)],
        [t("Next run before the change"), time(change.old_next)],
        [t("Next run after the change"), time(change.new_next)],
        [t("Will be recorded as missed"), change.missed && time(change.missed)],
      ]}
    />
  );
}

function Planned({ job, zone }: { job: PlannedJob; zone?: string }) {
  return (
    <section class="planned">
      <h3>
        <Badge state={job.action} /> <JobName id={jobId(job.job)} />
        {job.paused && <Badge state="paused" />}
        {job.shadow && <Badge state="shadow" />}
      </h3>
      {!!job.changes?.length && <Changes changes={job.changes} />}
      {job.waiting_runs && (
        <p>
          {t("The change also applies to {n} waiting run.|The change also applies to {n} waiting runs.", { n: job.waiting_runs })}
        </p>
      )}
      {job.time_change && <Times change={job.time_change} />}
      {!!job.next?.length && <small>{t("Due next")}</small>}
      {!!job.next?.length && (
        <ol aria-label={t("Due next")}>
          {job.next.map((time) => (
            <li key={time}>
              <Time at={time} zone={zone} />
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}

/** The changes to one pool, receiver or calendar. */
function ChangesOf({ kind, namespace, name, among = [] }: Omit<ObjectChanges, "changes"> & { among?: ObjectChanges[] }) {
  const found = among.find((one) => one.kind === kind && one.namespace === namespace && one.name === name);
  return found ? <Changes changes={found.changes} /> : null;
}

function Receivers({ of = [], changes }: { of?: ReceiverResult[]; changes?: ObjectChanges[] }) {
  return (
    <>
      {of.slice(0, maxShown).map((receiver) => (
        <section key={jobId(receiver)} class="planned">
          <h3>
            <Badge state={actionOf(receiver)} /> {t("Receiver {name}, {kind}", { name: jobId(receiver), kind: receiver.kind })}
          </h3>
          <ChangesOf {...receiver} kind="receiver" among={changes} />
        </section>
      ))}
    </>
  );
}

function Declared({ of = [], changes }: { of?: DeclaredResult[]; changes?: ObjectChanges[] }) {
  return (
    <>
      {of.slice(0, maxShown).map(({ kind, namespace, name = "", ...result }) => (
        <section key={`${kind} ${namespace}/${name}`} class="planned">
          <h3>
            <Badge state={actionOf(result)} />{" "}
            {kind === "calendar"
              ? t("Calendar {name}", { name: jobId({ namespace, name }) })
              : kind === "executor_app"
                ? t("Executor app {name}", { name: jobId({ namespace, name }) })
                : t("Defaults for namespace {namespace}", { namespace })}
          </h3>
          {kind === "calendar" && <ChangesOf kind={kind} namespace={namespace} name={name} among={changes} />}
        </section>
      ))}
    </>
  );
}

/** What an import has not carried over. The job file has each note as a comment too. */
export function Notes({ of }: { of: ImportNote[] }) {
  return (
    <section class="planned notes">
      <h3>{t("Import notes")}</h3>
      {of.length === 0 && <p class="muted">{t("Everything was converted.")}</p>}
      {of.slice(0, maxShown).map(({ file, line, level, message }, i) => (
        <p key={i}>
          <Badge state={level} /> <span class="mono">{line ? `${file}:${line}` : file}</span> <span lang="en">{message}</span>
        </p>
      ))}
      <More of={of} />
    </section>
  );
}

export function PlanView({ plan }: { plan: Plan }) {
  const zoneOf = ({ job }: PlannedJob) =>
    plan.apply?.jobs
      ?.find(({ namespace, name }) => namespace === job.namespace && name === job.name)
      ?.schedules?.find((block) => block.timezone)?.timezone;
  const jobs = plan.jobs.toSorted((a, b) => Number(a.action === "none") - Number(b.action === "none"));
  return (
    <>
      <Warnings of={plan.warnings} />
      {plan.pools?.map((pool) => (
        <section key={pool.name} class="planned">
          <h3>
            <Badge state={actionOf(pool)} /> {t("Pool {name}, limit {n}", { name: pool.name, n: pool.limit })}
          </h3>
          <ChangesOf kind="pool" name={pool.name} among={plan.changes} />
        </section>
      ))}
      <Receivers of={plan.receivers} changes={plan.changes} />
      <Declared of={plan.declared} changes={plan.changes} />
      {jobs.slice(0, maxShown).map((job) => (
        <Planned key={jobId(job.job)} job={job} zone={zoneOf(job)} />
      ))}
      <More of={jobs} />
      {!hasChanges(plan) && <Empty>{t("Nothing would change.")}</Empty>}
    </>
  );
}

export function Saved({ answer }: { answer: PutAnswer }) {
  return (
    <div class="saved" role="status">
      <Notice tone="info">{t("Saved.")}</Notice>
      <Warnings of={answer.warnings} />
      <Receivers of={answer.receivers} />
      <Declared of={answer.declared} />
      {answer.items.slice(0, maxShown).map((result) => (
        <section key={jobId(result.job)} class="planned">
          <h3>
            <Badge state={actionOf(result)} /> <JobLink id={jobId(result.job)} />
            {result.shadow && <Badge state="shadow" />}
            <span class="muted">{t("Version {version}", { version: String(result.version) })}</span>
          </h3>
        </section>
      ))}
      <More of={answer.items} />
    </div>
  );
}
