import { homeNamespace } from "../../api/identity";
import { Card } from "../../components/Page";
import { Duration, Input, Item, ListInput, NameFields, Select } from "../../edit/fields";
import type { Kind } from "../../edit/kind";
import { t } from "../../i18n/i18n";
import { jobId, jobPage } from "../../urls";
import { makeUpTexts } from "../job/makeUp";
import { Alerts } from "./Alerts";
import { mergeJobs } from "./mergeJobs";
import { Params } from "./Params";
import { Placement } from "./Placement";
import { newSchedule, Schedules, useInheritedZone } from "./Schedules";
import { isBlank, parking, withoutParked, withWholeLines, withZones } from "./spec";
import { newTask, Tasks } from "./Tasks";
import { asStored, asTyped } from "./templates";
import type { JobSpec, SectionProps } from "./types";

/** Each task lists all others as possible dependencies, so larger jobs are edited as HCL. */
const maxTasks = 50;

/** A draft is stored as JSON, which would round a range of shards beyond 2^53. */
const fitsForm = ({ tasks = [] }: JobSpec) =>
  tasks.length <= maxTasks && tasks.every(({ shards }) => shards?.range?.every(Number.isSafeInteger) ?? true);

function General(props: SectionProps) {
  const { spec, change, problemsOf } = props;
  const overlaps = {
    "": t("Default: skip a scheduled run"),
    forbid: t("Skip the new run"),
    queue: t("Start the new run afterwards"),
    replace: t("Stop the earlier run"),
    allow: t("Run both"),
  };
  return (
    <Card title={t("Job")}>
      <Item title={t("Job")} problems={problemsOf("job")}>
        <NameFields {...props} />
        <Input
          value={spec.description}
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
          onChange={(overlap) => change({ overlap: overlap || undefined })}
        />
        <Select
          label={t("Making up a failure (make_up)")}
          name="make_up"
          value={spec.make_up ?? ""}
          options={{ "": t("Default: ask if in doubt"), ...makeUpTexts() }}
          onChange={(value) => change({ make_up: value || undefined })}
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
  const choose = (when: string) =>
    change({ ...parking(spec, { after_timezone: when === "same_day" }), after_when: when || undefined });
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

function Fields(props: SectionProps) {
  const inherited = useInheritedZone(props.spec, props.stored).zone;
  return (
    <>
      <General {...props} />
      <Upstream {...props} inherited={inherited} />
      <Schedules {...props} inherited={inherited} />
      <Tasks {...props} />
      <Placement {...props} />
      <Params {...props} />
      <Alerts {...props} />
    </>
  );
}

function missingInput(spec: JobSpec): string {
  if (needsAfterWhen(spec) && !spec.after_when) return t("Choose which successes of the upstream jobs start a run.");
  return !spec.name || (spec.tasks?.some(isBlank) ?? true) ? t("Enter a name for the job, and the work of each task.") : "";
}

export const jobKind: Kind<JobSpec> = {
  name: "job",
  title: (job) => (job ? t("Edit {job}", { job }) : t("New job")),
  page: (key) => jobPage(jobId({ namespace: "", ...key })),
  requires: ({ namespace }) => ({ to: "apply", namespace }),
  blank: () => ({ namespace: homeNamespace(), schedules: [newSchedule()], tasks: [newTask("main")] }),
  Fields,
  toForm: asTyped,
  useResult(spec, stored) {
    const { zone, unknown } = useInheritedZone(spec, stored);
    return {
      finish: (form, original) => asStored(withoutParked(withZones(withWholeLines(form, original && asTyped(original)), zone))),
      incomplete: missingInput(spec) || unknown,
    };
  },
  fits: fitsForm,
  merge: mergeJobs,
};
