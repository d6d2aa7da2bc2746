import type { RefObject } from "preact";
import { useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from "preact/hooks";
import { asApiError } from "../../api/client";
import { homeNamespace } from "../../api/identity";
import { owner } from "../../api/owner";
import type { Answer } from "../../api/query";
import { Await, Card, Loading, Notice, Page } from "../../components/Page";
import { toast } from "../../components/Toasts";
import { t } from "../../i18n/i18n";
import { navigate, param } from "../../router";
import { load, store } from "../../stored";
import { jobId, jobLabel, jobPage, url } from "../../urls";
import { formDraftName, passToEditor } from "../apply/drafts";
import { OriginNotice, printJob, readJob, useVersions } from "../apply/source";
import type { JobSpec } from "./draft";
import { Alerts } from "./Alerts";
import { Duration, Input, invalidInputs, Item, ListInput, Select, type SectionProps } from "./fields";
import { Params } from "./Params";
import { Placement } from "./Placement";
import { Review, useReview } from "./Review";
import { browserZone, newSchedule, Schedules, useInheritedZone } from "./Schedules";
import { blockAt, isBlank, withWholeLines, withZones } from "./spec";
import { newTask, Tasks } from "./Tasks";
import { asStored, asTyped } from "./templates";

/** A spec with its strings as they are typed, and the version of the job that it is based on; 0 for a new job. */
interface Draft {
  spec: JobSpec;
  base: number;
}

/** Each task lists all others as possible dependencies, so larger jobs are edited as HCL. */
const maxTasks = 50;

/** A draft is stored as JSON, which would round a range of shards beyond 2^53. */
const fitsForm = ({ tasks = [] }: JobSpec) =>
  tasks.length <= maxTasks && tasks.every(({ shards }) => shards?.range?.every(Number.isSafeInteger) ?? true);

function General({ spec, change, problemsOf, isNew }: SectionProps & { isNew: boolean }) {
  const overlaps = {
    "": t("Default: skip a scheduled run"),
    forbid: t("Skip the new run"),
    queue: t("Start the new run afterwards"),
    replace: t("Stop the earlier run"),
    allow: t("Run both"),
  };
  const description = { rows: spec.description?.includes("\n") ? 1 : undefined, value: spec.description };
  return (
    <Card title={t("Job")}>
      <Item title={t("Job")} problems={problemsOf("job")}>
        <Input label={t("Name")} name="name" readOnly={!isNew} value={spec.name} onChange={(name) => change({ name })} />
        <Input
          label={t("Namespace")}
          name="namespace"
          readOnly={!isNew}
          value={spec.namespace}
          onChange={(namespace) => change({ namespace })}
        />
        <Input
          {...description}
          label={t("Description")}
          name="description"
          wide
          onChange={(description) => change({ description })}
        />
        <Select
          label={t("If a run is still active")}
          name="overlap"
          value={spec.overlap ?? ""}
          options={overlaps}
          onChange={(overlap) => change({ overlap })}
        />
        <Duration
          label={t("Timeout of a whole run")}
          name="run-timeout"
          value={spec.timeout}
          onChange={(timeout) => change({ timeout })}
        />
        <ListInput
          label={t("Shared with namespaces")}
          name="shared_with"
          hint={t("Their jobs may follow this job or wait for it.")}
          value={spec.shared_with}
          onChange={(namespaces) => change({ shared_with: namespaces })}
        />
      </Item>
    </Card>
  );
}

const needsAfterWhen = ({ after = [], schedules = [] }: JobSpec) => after.length > (schedules.length > 0 ? 0 : 1);

/** The settings of a follower. */
function Upstream({ spec, change, inherited }: SectionProps & { inherited?: string }) {
  if (!spec.after?.length) return null;
  const rules = {
    "": needsAfterWhen(spec) ? t("Choose one") : t("Default: after every success"),
    same_day: t("Once for each day on which all have succeeded"),
    all: t("When each has succeeded since the last run"),
    any: t("After every success"),
  };
  // Only same_day may have an after_timezone.
  const choose = (when: string) => change({ after_when: when || undefined, after_timezone: undefined });
  return (
    <Card title={`${t("Runs after")} ${spec.after.join(", ")}`}>
      <Item title={t("Runs after")} problems={[]}>
        <Select label={t("Start a run")} name="after_when" value={spec.after_when ?? ""} options={rules} onChange={choose} />
        <Input
          label={t("Time zone")}
          name="job-timezone"
          list="zones"
          placeholder={inherited ?? (spec.schedules?.length ? undefined : t("Inherited from the upstream run"))}
          value={spec.timezone}
          onChange={(timezone) => change({ timezone: timezone || undefined })}
        />
      </Item>
    </Card>
  );
}

interface Props {
  job: string;
  reload: () => void;
  /** Receives the job that the form would save, while the form has changes. */
  changed: RefObject<Draft | undefined>;
}

function Fields({ job, original, reload, changed }: Props & { original: Draft }) {
  // The draft survives a reload of this tab and the end of a session, until it is saved or discarded.
  const draftName = formDraftName(job);
  const [edited, setEdited] = useState(() => load("sessionStorage", draftName) as Draft | undefined);
  const [removals, setRemovals] = useState(0);
  useLayoutEffect(() => store("sessionStorage", draftName, edited), [draftName, edited]);
  const { spec, base } = edited ?? original;
  const { zone: inherited, unknown } = useInheritedZone(spec);
  const stored = asStored(withZones(withWholeLines(spec, original.spec), inherited, browserZone));
  useImperativeHandle(changed, () => edited && { spec: stored, base });
  const reviewed = useReview(stored);
  const versions = useVersions(job);
  const [newest] = versions;
  const outdated = newest !== undefined && (newest.version > base || !!newest.deleted_at);
  const blank = !spec.name || (spec.tasks?.some(isBlank) ?? true);
  const problems = reviewed.current && !blank ? (reviewed.error?.diagnostics ?? []) : [];
  const section: SectionProps = {
    spec,
    change: (change, removed) => {
      // A removal resets the inputs, which would lose a value that is not part of the spec yet.
      if (removed && invalidInputs.value > 0) {
        toast(t("Correct the marked fields."));
        return;
      }
      setEdited((old = original) => ({ ...old, spec: { ...old.spec, ...change } }));
      if (removed) setRemovals(removals + 1);
    },
    problemsOf: (block) => problems.filter(({ line }) => line > 0 && blockAt(reviewed.text, line) === block),
  };
  const discard = () => {
    store("sessionStorage", draftName, undefined);
    reload();
  };
  const saved = () => {
    store("sessionStorage", draftName, undefined);
    toast(t("Saved."));
    navigate(jobPage(jobId(reviewed.plan?.jobs[0]?.job ?? { namespace: "", name: "" })));
  };
  const conflict = outdated ? t("The job was changed or deleted after you opened it, so this form cannot be saved.") : "";
  const undecided = needsAfterWhen(spec) && !spec.after_when ? t("Choose which successes of the upstream jobs start a run.") : "";
  const invalid = invalidInputs.value > 0 ? t("Correct the marked fields.") : "";
  return (
    <>
      <OriginNotice versions={versions} form />
      {outdated && (
        <Notice tone="bad">
          {conflict}{" "}
          <button class="link" onClick={discard}>
            {t("Discard my changes and reload")}
          </button>
        </Notice>
      )}
      <div class="columns uneven job-form">
        <div class="stack" key={removals}>
          <General {...section} isNew={base === 0} />
          <Upstream {...section} inherited={inherited} />
          <Schedules {...section} inherited={inherited} />
          <Tasks {...section} />
          <Placement {...section} />
          <Params {...section} />
          <Alerts {...section} />
        </div>
        <Review
          spec={spec}
          reviewed={reviewed}
          base={base}
          blocked={
            conflict ||
            invalid ||
            undecided ||
            unknown ||
            (blank ? t("Enter a name for the job, and the work of each task.") : "")
          }
          onSaved={saved}
          onDiscard={edited && discard}
        />
      </div>
    </>
  );
}

function Loaded(props: Props) {
  const { job } = props;
  const [answer, setAnswer] = useState<Answer<Draft>>({});
  useEffect(() => {
    if (!job) {
      setAnswer({
        data: { base: 0, spec: { namespace: homeNamespace(), schedules: [newSchedule()], tasks: [newTask("main")] } },
      });
      return;
    }
    readJob(job).then(
      ({ spec = {}, version }) => setAnswer({ data: { spec: asTyped(spec), base: version } }),
      (failure: unknown) => setAnswer({ error: asApiError(failure) }),
    );
  }, [job]);
  return (
    <Await of={answer}>
      {(original) =>
        fitsForm(original.spec) ? (
          <Fields {...props} original={original} />
        ) : (
          <Notice tone="info">{t("This job is too large for the form. Edit it as HCL.")}</Notice>
        )
      }
    </Await>
  );
}

/** Opens the editor with the changes of the form. Without changes it opens the job's source, which has its comments. */
function EditAsHcl({ job, changed }: Omit<Props, "reload">) {
  const editor = url("/ui/apply", { job });
  const open = (event: MouseEvent) => {
    if (!changed.current) return;
    event.preventDefault();
    if (invalidInputs.value > 0) {
      toast(t("Correct the marked fields."));
      return;
    }
    const { spec, base } = changed.current;
    printJob(spec).then(
      (text) => {
        if (!changed.current) return; // the person has left the form
        passToEditor({ text, base: base || undefined });
        navigate(editor);
      },
      (failure: unknown) => toast(asApiError(failure).message),
    );
  };
  return (
    <a class="button" href={editor} onClick={open}>
      {t("Edit as HCL")}
    </a>
  );
}

/** Creates a job, or edits the job that `job` in the address names. */
export function Form() {
  const job = param("job");
  const [loads, setLoads] = useState(0);
  const changed = useRef<Draft>(undefined);
  return (
    <Page
      title={job ? t("Edit {job}", { job: jobLabel(job) }) : t("New job")}
      actions={<EditAsHcl job={job} changed={changed} />}
    >
      {owner.value ? (
        <Loaded key={[owner.value, job, loads].join()} job={job} changed={changed} reload={() => setLoads(loads + 1)} />
      ) : (
        <Loading />
      )}
    </Page>
  );
}
