import { useCallback, useState } from "preact/hooks";
import { BulkActions } from "../actions/ActionDialog";
import { deleteJobs } from "../actions/deleteJobs";
import { pause, release, resume } from "../actions/jobs";
import { start } from "../actions/start";
import { denial } from "../api/identity";
import { listOf, paramOf, useQuery, windowOf } from "../api/query";
import type { Job, JobList, Silence } from "../api/schema";
import { Badge } from "../components/Badge";
import { shownState } from "../components/states";
import { filtered, Filters, FixedFilter, jobFilter, JobFilters, WordFilter } from "../components/Filters";
import { Icon } from "../components/Icon";
import { JobLink } from "../components/Links";
import { Failure, Labels, Page } from "../components/Page";
import { ResultStrip, stripLength } from "../components/ResultStrip";
import { RunDuration } from "../components/RunDuration";
import { ScheduleWords } from "../components/ScheduleWords";
import { useSelection } from "../components/selection";
import { SortLink, Table, tightTimeWidth, timeWidth, type Column } from "../components/Table";
import { None, Relative, Time } from "../components/Time";
import { actorText, OutcomeCause } from "../components/Words";
import { count, language, t, word } from "../i18n/i18n";
import { numberParam, param } from "../router";
import { timeText } from "../time/format";
import { zoneFor } from "../time/zone";
import { jobId, jobLabel, runPage, url } from "../urls";

export const silenceText = ({ ends_at, by, reason }: Silence) =>
  [t("Silenced until {time}", { time: timeText(Date.parse(ends_at ?? ""), zoneFor()) }), by, reason].filter(Boolean).join(" · ");

/** Marks a job or a node whose alerts are silenced. */
export const Silenced = ({ silence }: { silence?: Silence }) =>
  silence ? (
    <span title={silenceText(silence)}>
      {" "}
      <Badge state="silenced" />
    </span>
  ) : null;

export const JobState = ({ job }: { job: Job }) => (
  <>
    <MainState job={job} />
    <Silenced silence={job.silence} />
  </>
);

/** The details of a job's pause as one line. */
function pauseText(job: Job) {
  const time = (at: string) => timeText(Date.parse(at), zoneFor(jobId(job)));
  return [
    job.pause?.reason,
    actorText(job.pause?.by),
    job.paused_at && t("since {time}", { time: time(job.paused_at) }),
    job.resumes_at && t("until {time}", { time: time(job.resumes_at) }),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** How a job stands: what a person must know first. */
function MainState({ job }: { job: Job }) {
  const failed = job.stats?.failed_in_row ?? 0;
  if (job.deleted) return <Badge state="deleted" />;
  if (job.deleting) return <Badge state="deleting" />;
  if (job.paused)
    return (
      <span title={pauseText(job)}>
        <Badge state="paused" />
      </span>
    );
  if (job.shadow) return <Badge state="shadow" />;
  if (failed > 0) return <Badge state="failing">{word("failing") + (failed > 1 ? ` ×${count(failed)}` : "")}</Badge>;
  if (job.stats?.stall) return <Badge state="failing">{word("stalled")}</Badge>;
  if (job.stats?.missed_at) return <Badge state="missed" />;
  if (job.waiting) return <Badge state="late">{word("waiting")}</Badge>;
  if (job.stats?.late) return <Badge state="late" />;
  return <Badge state={job.running > 0 ? "running" : "active"} />;
}

export function NoJobs() {
  if (["q", "ns", "label", "job", "state", "pool", "calendar"].some((name) => param(name)))
    return <>{t("No job matches the filter.")}</>;
  return (
    <>
      <p>{t("There are no jobs yet.")}</p>
      {!denial({ to: "apply" }) && <a href="/ui/edit">{t("Create the first job")}</a>}
    </>
  );
}

function LastRun({ job }: { job: Job }) {
  const run = job.last_ended ?? job.recent?.[0];
  if (!run) return <None />;
  return (
    <span class="spaced">
      <ResultStrip job={jobId(job)} runs={job.recent} />
      <a class="quiet" href={runPage(run.id)}>
        <span class="unseen">{word(shownState(run))} </span>
        <Relative at={run.ended_at} job={jobId(job)} />
      </a>
    </span>
  );
}

function sortable(title: string, order: string): Pick<Column<Job>, "title" | "head" | "sorted"> {
  const chosen = (param("sort") || "name") === order;
  const head = <SortLink href={filtered({ sort: order })}>{title}</SortLink>;
  return { title, head, sorted: !chosen ? undefined : order.startsWith("-") ? "descending" : "ascending" };
}

/** The width of the badge of a silenced job, in spaces. */
const silencedBadgeSpaces = 26;

const nameColumns = (): Column<Job>[] => [
  {
    ...sortable(t("Job"), "name"),
    text: (job) => jobLabel(jobId(job)) + " ".repeat(job.silence ? silencedBadgeSpaces : 0),
    cell: (job) => (
      <>
        <JobLink id={jobId(job)} />
        <Silenced silence={job.silence} />
      </>
    ),
  },
  { title: t("State"), width: 124, cell: (job) => <MainState job={job} /> },
];

/** Replaces activityColumns in a list of only paused jobs. */
const pauseColumns = (): Column<Job>[] => [
  { title: t("Pause reason"), cell: (job) => <span title={job.pause?.reason}>{job.pause?.reason ?? <None />}</span> },
  { title: t("Paused by"), cell: (job) => actorText(job.pause?.by) },
  { title: t("Paused since"), width: timeWidth, cell: (job) => <Time at={job.paused_at} job={jobId(job)} /> },
  { title: t("Paused until"), width: timeWidth, cell: (job) => <Time at={job.resumes_at} job={jobId(job)} /> },
];

/** Replaces activityColumns in a list of deleted jobs. */
const deletionColumns = (): Column<Job>[] => [
  { title: t("Deleted at"), width: timeWidth, cell: (job) => <Time at={job.deleted_at} job={jobId(job)} /> },
  { title: t("Deleted by"), cell: (job) => actorText(job.deleted_by) },
  { title: t("Description"), show: "minor", cell: (job) => <span title={job.description}>{job.description}</span> },
];

const scheduleColumn = (): Column<Job> => ({
  title: t("Schedule"),
  least: 200,
  show: "minor",
  cell: (job) => <ScheduleWords job={job} />,
});

/** Replaces scheduleColumn in a list of failing jobs. */
const causeColumn = (): Column<Job> => ({
  title: t("Cause"),
  least: 240,
  show: "minor",
  cell: (job) => <OutcomeCause of={job.last_ended?.failure ? job.last_ended : { cause: job.stats?.stall }} job={jobId(job)} />,
});

const activityColumns = (state: string): Column<Job>[] => [
  state.includes("failing") ? causeColumn() : scheduleColumn(),
  {
    ...sortable(t("Next"), "next"),
    width: tightTimeWidth(),
    cell: (job) =>
      job.paused ? (
        <span title={pauseText(job)}>{pauseText(job)}</span>
      ) : (
        <Time at={job.shadow ? null : job.next} job={jobId(job)} />
      ),
  },
  { ...sortable(t("Last run"), "-last_end"), width: 212, cell: (job) => <LastRun job={job} /> },
  { title: t("Duration"), width: 90, show: "wide", cell: (job) => <RunDuration run={job.last_ended} /> },
  { title: t("Labels"), width: 150, show: "wide", cell: (job) => <Labels of={job.labels} to={(label) => filtered({ label })} /> },
  { title: t("Description"), width: 130, show: "wide", cell: (job) => <span title={job.description}>{job.description}</span> },
];

function detailColumns(state: string): Column<Job>[] {
  if (state === "deleted") return deletionColumns();
  return state === "paused" ? pauseColumns() : activityColumns(state);
}

export function Jobs() {
  const [range, setRange] = useState(windowOf(numberParam("row"), numberParam("row") + 30));
  const onRange = useCallback((first: number, last: number) => setRange(windowOf(first, last)), []);
  const filter = { ...jobFilter(), state: param("state"), pool: param("pool"), calendar: param("calendar") };
  const address = url("/v1/jobs", {
    ...filter,
    sort: param("sort"),
    recent: stripLength,
    lang: language.value,
    offset: range.offset,
    per_page: range.limit,
  });
  const jobs = useQuery<JobList>(address, { on: ["job", "run", "fire"] });
  const selection = useSelection(jobs, address, jobId);
  const total = jobs.data?.total;
  return (
    <Page
      title={t("Jobs")}
      fill
      aside={total !== undefined && <span class="total">{count(total)}</span>}
      actions={
        <>
          <BulkActions
            selection={selection}
            actions={[start, pause, resume, release, deleteJobs].map((action) => action(selection.rows))}
          />
          {!denial({ to: "apply" }) && (
            <a class="button" href="/ui/edit">
              <Icon name="plus" />
              {t("New job")}
            </a>
          )}
        </>
      }
    >
      <Filters>
        <JobFilters />
        <FixedFilter name="pool" label={t("Pool")} />
        <FixedFilter name="calendar" label={t("Calendar")} />
        <WordFilter
          name="state"
          label={t("State")}
          all={t("Any state")}
          words={["active", "paused", "shadow", "failing", "late", "missed", "deleted"]}
        />
      </Filters>
      <Failure of={jobs} />
      <Table
        main
        label={t("Jobs")}
        columns={[...nameColumns(), ...detailColumns(filter.state)]}
        rows={jobs.data?.items ?? (jobs.error && [])}
        outdated={listOf(jobs.of) !== listOf(address)}
        keyOf={jobId}
        total={total ?? 0}
        offset={Number(paramOf(jobs, "offset"))}
        onRange={onRange}
        selection={filter.state === "deleted" ? undefined : selection}
        empty={!jobs.error && <NoJobs />}
      />
    </Page>
  );
}
