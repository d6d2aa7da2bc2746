import type { JSX } from "preact";
import { ActionButton } from "../../actions/ActionDialog";
import { deleteJobs } from "../../actions/deleteJobs";
import { pause, release, resume } from "../../actions/jobs";
import { silenceAction } from "../../actions/silences";
import { start } from "../../actions/start";
import { denial } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { Job as ApiJob, JobVersionList } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Icon } from "../../components/Icon";
import { JobLink, JobName } from "../../components/Links";
import { Facts, Failure, Labels, Loading, NotFound, Notice, Page } from "../../components/Page";
import { ScheduleWords, triggerText } from "../../components/ScheduleWords";
import { Relative, Time } from "../../components/Time";
import { actorText } from "../../components/Words";
import { language, t, type Text } from "../../i18n/i18n";
import { zoneFor } from "../../time/zone";
import { jobApi, jobLabel, jobPage, ledgerPage, runPage, splitJob, url, type JobId } from "../../urls";
import { definitionFacts } from "../definitions/links";
import { JobState } from "../Jobs";
import { LogSearch } from "../logsearch/LogSearch";
import { Backfills } from "./Backfills";
import { Handlers } from "./Handlers";
import { History } from "./History";
import { JobGraph } from "./JobGraph";
import { makeUpTexts } from "./makeUp";
import { Schedule } from "./Schedule";
import { Source } from "./Source";
import { Trends } from "./Trends";
import { Versions } from "./Versions";

export interface TabProps {
  id: JobId;
  /** Missing if the job was deleted. */
  job?: ApiJob;
}

interface Tab {
  name: string;
  title: Text;
  View: (props: TabProps) => JSX.Element;
}

const jobTabs: readonly Tab[] = [
  { name: "history", title: "History", View: History },
  { name: "trends", title: "Trends", View: Trends },
  { name: "graph", title: "Graph", View: JobGraph },
  { name: "logs", title: "Logs", View: LogSearch },
  { name: "schedule", title: "Schedule", View: Schedule },
  { name: "backfills", title: "Backfills", View: Backfills },
  { name: "versions", title: "Versions", View: Versions },
  { name: "source", title: "Source", View: Source },
];

function JobFacts({ id, job }: Required<TabProps>) {
  const links = (names?: string[]) =>
    names && (
      <span class="spaced">
        {names.map((name) => (
          <JobLink key={name} id={name.includes("/") ? name : `${job.namespace}/${name}`} />
        ))}
      </span>
    );
  const next = !job.paused && !job.shadow && job.next && (
    <>
      <Time at={job.next} job={id} /> · <Relative at={job.next} job={id} />
    </>
  );
  const failureLimits = job.spec?.tasks.flatMap(({ name, shards }) =>
    typeof shards?.max_failures === "number" ? `${name}: ${shards.max_failures}` : [],
  );
  const paused = job.paused && (
    <>
      <Time at={job.paused_at} job={id} /> {actorText(job.pause?.by)}
    </>
  );
  return (
    <Facts
      rows={[
        [
          t("Schedule"),
          (job.schedules.length > 0 || !(job.after ?? job.triggers)) && (
            <ScheduleWords job={{ ...job, after: [], triggers: [] }} />
          ),
        ],
        [t("Triggers"), job.triggers?.map(triggerText).join(" · ")],
        [t("Overlap applies per"), job.spec?.overlap_by?.join(", ")],
        [t("Making up a failure (make_up)"), job.spec?.make_up && makeUpTexts()[job.spec.make_up]],
        [t("Limit of failed shards"), failureLimits?.slice(0, 10).join(", ")],
        [t("Next"), next],
        [
          job.next_delayed?.trigger === "repeat" ? t("Next repeat") : t("Delayed run"),
          job.next_delayed && (
            <a href={runPage(job.next_delayed.id)}>
              <Time at={job.next_delayed.not_before} job={id} />
            </a>
          ),
        ],
        [t("Paused"), paused],
        [t("Paused until"), job.resumes_at && <Time at={job.resumes_at} job={id} />],
        [t("Pause reason"), job.pause?.reason],
        [t("Shadow mode"), job.shadow && t("Scheduled times are recorded, but no run starts.")],
        [t("Last success"), <Time at={job.stats?.last_success_at} job={id} />],
        [t("Version"), job.version],
        [afterTitle(job.after_when), links(job.after)],
        [t("Time zone"), job.after && job.schedules.length === 0 && (job.spec?.timezone ?? t("Inherited from the upstream run"))],
        [t("Followed by"), links(job.followed_by)],
        [t("Shared with namespaces"), job.spec?.shared_with?.join(", ")],
        ...definitionFacts(job),
        [t("Labels"), job.labels && <Labels of={job.labels} to={(label) => url("/ui/jobs", { label })} />],
      ]}
    />
  );
}

export function Job({ id, tab: tabName }: { id: JobId; tab: string }) {
  const answer = useQuery<ApiJob>(jobApi(id, "", { lang: language.value }), { on: ["job", "run", "fire"], job: id });
  // A job that is gone may still have its versions and its ledger.
  const deleted = useQuery<JobVersionList>(answer.error?.status === 404 ? jobApi(id, "/versions") : null).data;
  const tab = jobTabs.find(({ name }) => name === tabName);
  if (!tab) return <NotFound />;
  const job = answer.data;
  const jobs = job ? [job] : [];
  const { namespace, name } = splitJob(id);
  const actions = job && (
    <>
      <ActionButton primary action={start(jobs)} shortcut="r" />
      <ActionButton action={job.paused ? resume(jobs) : pause(jobs)} />
      <ActionButton action={release(jobs)} />
      <ActionButton action={silenceAction({ namespace, job: name }, job.silence)} />
      {!denial({ to: "apply", namespace }) && (
        <a class="button" href={url("/ui/edit", { job: id })}>
          <Icon name="edit" />
          {t("Edit")}
        </a>
      )}
      <ActionButton action={deleteJobs(jobs)} />
    </>
  );
  const state = job ? <JobState job={job} /> : deleted && <Badge state="deleted" />;
  return (
    <Page
      title={`${jobLabel(id)} · ${t(tab.title)}`}
      heading={<JobName id={id} />}
      aside={state}
      actions={actions}
      zone={zoneFor(id)}
    >
      {!deleted && <Failure of={answer} />}
      {deleted && (
        <Notice tone="warn">
          {t("This job has been deleted. Only its history is kept.")}{" "}
          {!denial({ to: "apply", namespace }) && <a href={jobPage(id, "versions")}>{t("Restore a version")}</a>}
        </Notice>
      )}
      {job?.description && <p class="description">{job.description}</p>}
      {job && <JobFacts id={id} job={job} />}
      {job && <Handlers job={job} />}
      {(job ?? deleted) ? (
        <>
          <nav class="tabs" aria-label={t("Views of the job")}>
            {jobTabs.map((each) => (
              <a key={each.name} href={jobPage(id, each.name)} aria-current={each === tab ? "page" : undefined}>
                {t(each.title)}
              </a>
            ))}
            <a class="away" href={url("/ui/timeline", { ns: namespace, job: name })}>
              {t("Timeline")}
            </a>
            <a href={ledgerPage(id)}>{t("Ledger")}</a>
          </nav>
          <tab.View id={id} job={job} />
        </>
      ) : (
        !answer.error && <Loading />
      )}
    </Page>
  );
}

function afterTitle(when?: string): string {
  return when === "any" ? t("Runs after any of") : when === "same_day" ? t("Runs for each day after") : t("Runs after");
}
