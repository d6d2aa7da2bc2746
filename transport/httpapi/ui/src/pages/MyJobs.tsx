// The jobs that the caller's token or groups name, and the caller's runs. This is the home page of a runner.

import { ActionButton } from "../actions/ActionDialog";
import { isActive } from "../actions/runs";
import { start } from "../actions/start";
import { denial, identity, isRunner } from "../api/identity";
import { useQuery } from "../api/query";
import type { Job, Run, RunRecord, RunRecordList } from "../api/schema";
import { Badge } from "../components/Badge";
import { JobName } from "../components/Links";
import { Card, Empty, Failure, Page } from "../components/Page";
import { Table, type Column } from "../components/Table";
import { t } from "../i18n/i18n";
import { jobApi, jobId, jobLabel, runApi, runPage, url, type JobId } from "../urls";
import { Waits } from "./run/Waits";
import { runColumns } from "./Runs";

/** A runner has no event stream, so its lists are polled. */
const polled = { on: ["run"], every: 2000 };

/** The job is fetched by name, because an isolated person cannot list the jobs of other namespaces. */
function OwnJob({ id }: { id: JobId }) {
  const answer = useQuery<Job>(jobApi(id), { on: ["job"], job: id });
  const job = answer.data;
  const held = job?.paused ? "paused" : job?.shadow ? "shadow" : undefined;
  const startable = job && !(held && denial({ to: "operate", namespace: job.namespace }));
  return (
    <li aria-busy={!job && !answer.error}>
      <div>
        <strong class="name">
          <JobName id={id} />
        </strong>{" "}
        {held && <Badge state={held} />}
        {job?.description && <p class="muted">{job.description}</p>}
        <Failure of={answer} />
      </div>
      {startable && <ActionButton primary action={start([job])} />}
    </li>
  );
}

/** The columns of other lists of runs, except that the name of the job opens the run. */
const columns = (): Column<RunRecord>[] =>
  runColumns().map((column) =>
    column.title === t("Job")
      ? {
          ...column,
          cell: (run) => (
            <a class="name" href={runPage(run.id)}>
              <JobName id={jobId(run)} />
            </a>
          ),
        }
      : column,
  );

/** A list of runs does not say which of them wait for approval, so this many of the oldest candidates are fetched. */
const maxInspected = 20;

/** Shows the approvals of a run if the caller may give one of them. */
function Approval({ id }: { id: string }) {
  const { data: run } = useQuery<Run>(runApi(id, "", { no_output: true }), { ...polled, run: id, every: 5000 });
  if (!run?.tasks?.some((task) => task.request && !task.may_not_approve)) return null;
  return (
    <section class="card padded stack approval">
      <h2>
        {t("Waiting for your approval")}: <a href={runPage(id)}>{jobLabel(jobId(run))}</a>
      </h2>
      <Waits run={run} />
    </section>
  );
}

/** Active runs are listed separately, so that newer runs cannot push a request for approval off the list. */
function OwnRuns({ namespace }: { namespace: string }) {
  // The API shows a runner only its own runs, and those whose approvals name it.
  const filter = { namespace, started_by: isRunner(namespace) ? undefined : identity.value?.name };
  const active = useQuery<RunRecordList>(url("/v1/runs", { ...filter, state: "pending,running", per_page: 200 }), polled);
  const latest = useQuery<RunRecordList>(url("/v1/runs", { ...filter, per_page: 50 }), polled);
  const candidates = active.data?.items.filter((run) => run.state === "running" && run.started_by !== identity.value?.name);
  const titled = (title: string) => (namespace === "*" ? title : `${title} · ${namespace}`);
  const lists = [
    { title: titled(t("Active runs")), answer: active, rows: active.data?.items },
    { title: titled(t("Latest runs")), answer: latest, rows: latest.data?.items.filter((run) => !isActive(run)) },
  ];
  return (
    <>
      {candidates?.slice(-maxInspected).map(({ id }) => (
        <Approval key={id} id={id} />
      ))}
      {lists.map(({ title, answer, rows }) => (
        <Card key={title} title={title}>
          <Failure of={answer} />
          <Table
            tall
            label={title}
            columns={columns()}
            rows={rows ?? (answer.error && [])}
            keyOf={({ id }) => id}
            empty={t("There are no such runs.")}
          />
        </Card>
      ))}
    </>
  );
}

export function MyJobs() {
  const jobs = identity.value?.jobs ?? [];
  const foreign = new Set(jobs.map(({ namespace }) => namespace).filter((namespace) => !isRunner() && isRunner(namespace)));
  return (
    <Page title={t("My jobs")}>
      {jobs.length === 0 ? (
        <Empty>{t("Your token or your groups name no jobs.")}</Empty>
      ) : (
        <ul class="card own-jobs">
          {jobs.map(jobId).map((id) => (
            <OwnJob key={id} id={id} />
          ))}
        </ul>
      )}
      {[...foreign, "*"].map((namespace) => (
        <OwnRuns key={namespace} namespace={namespace} />
      ))}
    </Page>
  );
}
