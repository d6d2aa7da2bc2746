import { ApiError, send } from "../api/client";
import type { Backfilled, Fire, Job, Param, Run, SpecChange } from "../api/schema";
import { Changes } from "../components/Changes";
import { t } from "../i18n/i18n";
import { navigate } from "../router";
import { timeText } from "../time/format";
import { utcText } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import { jobApi, jobId, jobLabel, runPage, splitJob, url, type JobId } from "../urls";
import { field, type Action, type Target } from "./ActionDialog";

const inNamespaceOf = (id: JobId, to: "operate" | "apply" = "operate") => ({ to, namespace: splitJob(id).namespace });

const each = (jobs: Job[], perform: (id: JobId) => Promise<unknown>): Target[] =>
  jobs.map(jobId).map((id) => ({ name: jobLabel(id), requires: inNamespaceOf(id), perform: () => perform(id) }));

export const pause = (jobs: Job[]): Action => ({
  verb: t("Pause"),
  icon: "pause",
  body: <p>{t("What runs goes on. Due times are skipped, and recorded, until you resume.")}</p>,
  targets: each(
    jobs.filter((job) => !job.paused),
    (id) => send("POST", jobApi(id, "/pause")),
  ),
});

export const resume = (jobs: Job[]): Action => ({
  verb: t("Resume"),
  icon: "play",
  body: <p>{t("The schedules fire again. Times that were skipped meanwhile are not made up for.")}</p>,
  targets: each(
    jobs.filter((job) => job.paused),
    (id) => send("POST", jobApi(id, "/resume")),
  ),
});

export const release = (jobs: Job[]): Action => ({
  verb: t("Release"),
  icon: "check",
  body: (
    <p>
      {t("Shadow mode ends, and the next times run. Turn the entry of the other scheduler off first, or both will start it.")}
    </p>
  ),
  targets: each(
    jobs.filter((job) => job.shadow),
    (id) => send("POST", jobApi(id, "/release")),
  ),
});

function ParamField({ param }: { param: Param }) {
  const name = `param ${param.name ?? ""}`;
  const choices = param.one_of ?? (param.type === "bool" ? ["true", "false"] : undefined);
  return (
    <label class="field">
      {param.name}
      {choices ? (
        <select name={name} required={param.required}>
          <option value="">{param.default === undefined ? "" : t("Default: {value}", { value: param.default })}</option>
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {choice}
            </option>
          ))}
        </select>
      ) : (
        <input name={name} required={param.required} placeholder={param.default} autocomplete="off" />
      )}
      {param.description && <small>{param.description}</small>}
    </label>
  );
}

/** `crypto.randomUUID` is missing where the page is served without TLS. */
const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** Starts each job once, however often the request is repeated. Of one job with its spec it asks for the params. */
export function start(jobs: Job[]): Action {
  const params = jobs.length === 1 ? (jobs[0]?.spec?.params ?? []) : [];
  const targetOf = (id: JobId): Target => {
    let key = "";
    const perform = async (form: FormData) => {
      const given = params.map(({ name = "" }) => [name, field(form, `param ${name}`)] as const).filter(([, value]) => value);
      key ||= randomKey();
      try {
        const run = await send<Run>(
          "POST",
          jobApi(id, "/run"),
          { params: Object.fromEntries(given) },
          { "Idempotency-Key": key },
        );
        if (jobs.length === 1) navigate(runPage(run.id));
      } catch (error) {
        // A refusal is certain, and its key would be refused again.
        if (error instanceof ApiError && error.status >= 400 && error.status < 500) key = "";
        throw error;
      }
    };
    return { name: jobLabel(id), requires: inNamespaceOf(id), perform };
  };
  return {
    verb: t("Run now"),
    icon: "play",
    body: params.map((param) => <ParamField key={param.name} param={param} />),
    targets: jobs.map(jobId).map(targetOf),
  };
}

export const rollBack = (id: JobId, version: number, changes: SpecChange[]): Action => ({
  verb: t("Roll back to version {version}", { version: String(version) }),
  icon: "retry",
  body: (
    <>
      <p>{t("It is applied again, as a new version. Your job file is not changed.")}</p>
      {changes.length > 0 && <Changes changes={changes} />}
    </>
  ),
  targets: [
    {
      name: jobLabel(id),
      requires: inNamespaceOf(id, "apply"),
      perform: () => send("POST", jobApi(id, "/rollback"), { version }),
    },
  ],
});

async function healRow({ namespace, job, reason, scheduled_at: from, until }: Fire): Promise<void> {
  const to = utcText(Date.parse(until ?? from ?? "") + 1);
  const answer = await send<Backfilled>("POST", url("/v1/heal", { namespace, job, reason, from, to }));
  if (answer.queued === 0) throw new ApiError(answer.jobs[0]?.note ?? t("Nothing was queued: these times have a run already."));
}

export function heal(fires: Fire[]): Action {
  const skipped = fires.filter((fire) => fire.outcome === "skipped" && (fire.healed ?? 0) < (fire.count ?? 1));
  const n = skipped.reduce((sum, fire) => sum + (fire.count ?? 1) - (fire.healed ?? 0), 0);
  return {
    verb: t("Run what was skipped"),
    icon: "play",
    body: (
      <p>
        {t("This queues {n} run of the current version.|This queues {n} runs of the current version, one after the other.", {
          n,
        })}
      </p>
    ),
    targets: skipped.map((fire) => ({
      name: `${jobLabel(jobId(fire))} ${timeText(Date.parse(fire.scheduled_at ?? ""), zoneFor(jobId(fire)))}`,
      requires: inNamespaceOf(jobId(fire)),
      perform: () => healRow(fire),
    })),
  };
}
