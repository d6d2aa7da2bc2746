// The requests that turn an object into a job file and back.

import { ApiError, send } from "../api/client";
import type { JobFile, Plan, PutJobs } from "../api/schema";
import { t } from "../i18n/i18n";
import { splitJob, url } from "../urls";
import type { KindName, Named, ObjectKey } from "./kind";

/** The name that the history shows as the file of a version that the form has generated. */
export const formFile = "(form)";

/** The API shows this in place of a secret, and accepts it as "keep the stored value". */
export const mask = "(redacted)";

/** The key of an object, from its name as the address has it. */
export const keyOf = (kind: KindName, id: string): ObjectKey =>
  kind === "pool" ? { kind, name: id } : { kind, ...splitJob(id) };

export const isNamed = (a: Named, b: Named) => a.name === b.name && a.namespace === b.namespace;

export const definitionApi = ({ kind, namespace, name }: ObjectKey) =>
  url(`/v1/${kind}s/${encodeURIComponent(name)}/definition`, { namespace });

/** The object of a file, if it declares nothing else. */
export function onlyObject(content: PutJobs, kind: KindName): Named | undefined {
  const { jobs, receivers = [], pools = [], calendars = [], defaults = [], executor_apps: apps = [] } = content;
  return [jobs, receivers, pools, calendars, defaults, apps].flat().length === 1 ? content[`${kind}s`]?.[0] : undefined;
}

export async function parseObject(kind: KindName, file: JobFile, namespace?: string): Promise<Named> {
  const object = onlyObject(await send<PutJobs>("POST", url("/v1/parse", { namespace }), { files: [file] }), kind);
  if (!object) throw new ApiError(t("The text must declare this object and nothing else."), 400);
  return object;
}

/** Formats an object in the syntax of the file `like`, which is JSON if HCL cannot express the stored object. */
export async function printObject(kind: KindName, object: Named, like: JobFile): Promise<string> {
  return (await send<JobFile>("POST", "/v1/print", { [kind]: object, json: like.name?.endsWith(".json") })).text ?? "";
}

/** Whether a plan would create an object, instead of finding one with its name. */
export function creates({ jobs, pools = [], receivers = [], declared = [] }: Plan, key: ObjectKey): boolean {
  const results: Record<KindName, (Named & { created: boolean })[]> = {
    job: jobs.map(({ job, action }) => ({ ...job, created: action === "create" })),
    pool: pools,
    receiver: receivers,
    calendar: declared.filter(({ kind }) => kind === "calendar"),
  };
  return results[key.kind].some((result) => isNamed(result, key) && result.created);
}
