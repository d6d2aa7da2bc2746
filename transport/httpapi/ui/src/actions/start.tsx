// The dialog that starts a run.

import { useCallback } from "preact/hooks";
import { ApiError, get, send } from "../api/client";
import { denial, isOwnJob } from "../api/identity";
import { useQuery } from "../api/query";
import type { Job, Param, Run, RunNodes, Security } from "../api/schema";
import { Await } from "../components/Page";
import { t } from "../i18n/i18n";
import { navigate } from "../router";
import { zoneFor } from "../time/zone";
import { jobApi, jobId, jobLabel, runPage, type JobId } from "../urls";
import { field, type Action, type Target } from "./ActionDialog";
import { Field, optionalField, Select, timeField, TimeField } from "./fields";
import { inNamespaceOf } from "./jobs";
import { labelPairs } from "./labels";
import { chosenNodes, NodeChoice, PlannedNodes } from "./NodeChoice";
import { Preview } from "./Preview";

/** A password field. It is disabled if its value would cross the network unencrypted. */
function SensitiveField({ hint, ...input }: { name: string; label: string; hint?: string; required?: boolean }) {
  const encrypted = location.protocol === "https:";
  const security = useQuery<Security>(encrypted ? null : "/v1/secure").data;
  const canSend = encrypted || !!security?.dev;
  const note = canSend || !security ? hint : t("A sensitive value requires an HTTPS connection.");
  return <Field {...input} type="password" autocomplete="new-password" disabled={!canSend} hint={note} />;
}

const paramPrefix = "param ";

function ParamField({ param }: { param: Param }) {
  const shared = { name: paramPrefix + param.name, label: param.name, hint: param.description, required: param.required };
  if (param.sensitive) return <SensitiveField {...shared} />;
  const choices = param.one_of ?? (param.type === "bool" ? ["true", "false"] : undefined);
  if (!choices) return <Field {...shared} placeholder={param.default} />;
  const unset = param.default === undefined ? "" : t("Default: {value}", { value: param.default });
  return <Select {...shared} options={[["", unset], ...choices.map((choice) => [choice, choice] as const)]} />;
}

export const ParamFields = ({ params }: { params: Param[] }) => (
  <>
    {params.map((param) => (
      <ParamField key={param.name} param={param} />
    ))}
  </>
);

/** The values that were entered into ParamFields. */
export function givenParams(form: FormData): Record<string, string> {
  const names = [...form.keys()].filter((name) => name.startsWith(paramPrefix) && field(form, name));
  return Object.fromEntries(names.map((name) => [name.slice(paramPrefix.length), field(form, name)]));
}

/** The fields for a job's params. A row of a list has no spec, so the job is then read. */
function JobParams({ job }: { job: Job }) {
  const answer = useQuery<Job>(job.spec ? null : jobApi(jobId(job)));
  return <Await of={job.spec ? { data: job } : answer}>{({ spec }) => <ParamFields params={spec?.params ?? []} />}</Await>;
}

/** `crypto.randomUUID` is missing where the page is served without TLS. */
const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** Returns a function that starts one run of a job, however often it is called. */
export function starterOf(id: JobId): (body: object) => Promise<Run> {
  let key = "";
  return async (body) => {
    key ||= randomKey();
    try {
      return await send<Run>("POST", jobApi(id, "/run"), body, { "Idempotency-Key": key });
    } catch (error) {
      // A refusal is certain, and its key would be refused again.
      if (error instanceof ApiError && error.status >= 400 && error.status < 500) key = "";
      throw error;
    }
  };
}

/** If `single` is true, the dialog has a choice of nodes, and the new run is opened. */
function targetOf(id: JobId, zone: string, single: boolean): Target {
  const startRun = starterOf(id);
  const perform = async (form: FormData) => {
    const run = await startRun({
      params: givenParams(form),
      nodes: single ? chosenNodes(form) : undefined,
      time: optionalField(form, "time"),
      at: timeField(form, "at", zone),
      again: form.has("anyway"),
    });
    if (single) navigate(runPage(run.id));
  };
  return { name: jobLabel(id), requires: { ...inNamespaceOf(id), granted: isOwnJob(id) }, perform };
}

function JobNodes({ id }: { id: JobId }) {
  const dryRun = useCallback(
    async (form: FormData) => {
      const nodes = chosenNodes(form);
      const query = { node: nodes?.names, node_label: labelPairs(nodes?.labels) };
      return <PlannedNodes plan={await get<RunNodes>(jobApi(id, "/nodes", query))} />;
    },
    [id],
  );
  return (
    <NodeChoice candidates={() => jobApi(id, "/nodes")}>
      <Preview dryRun={dryRun} />
    </NodeChoice>
  );
}

/** Starts each job once, however often the request is repeated. For a single job, it asks for parameters and nodes. */
export function start(jobs: Job[]): Action {
  const ids = jobs.map(jobId);
  const single = ids.length === 1 ? ids[0] : undefined;
  const zone = zoneFor(single);
  return {
    verb: t("Run now"),
    icon: "play",
    override: { reason: "needs_again", label: t("Run every task anyway, even if that repeats work") },
    body: (
      <>
        {single && jobs[0] && <JobParams job={jobs[0]} />}
        {single && <JobNodes id={single} />}
        <TimeField name="at" label={t("Start at")} zone={zone} hint={t("Leave empty to start now.")} />
        {ids.some((id) => !denial(inNamespaceOf(id))) && (
          <Field
            name="time"
            label={t("Time (run.time)")}
            placeholder="2026-03-01 02:30"
            hint={t(
              "The date or time whose data the run processes, in the job's time zone. The default is the start of the run.",
            )}
          />
        )}
      </>
    ),
    targets: ids.map((id) => targetOf(id, zone, !!single)),
  };
}
