// Addresses of the API and of the page. Names of users enter a path here and nowhere else.

export type Params = Record<string, string | number | boolean | readonly string[] | null | undefined>;

/** A job as "namespace/name". Neither part can hold a slash. */
export type JobId = string;

export function jobId(of: { namespace: string; name: string } | { namespace: string; job: string }): JobId {
  return `${of.namespace}/${"job" in of ? of.job : of.name}`;
}

/** Also takes a name alone, which is of the default namespace. */
export function splitJob(id: JobId): { namespace: string; name: string } {
  const slash = id.indexOf("/");
  return { namespace: slash < 0 ? "default" : id.slice(0, slash), name: id.slice(slash + 1) };
}

/** A job as the commands print it. */
export const jobLabel = (id: JobId) => id.replace(/^default\//, "");

/** Appends a query. Empty and false values are left out, and a list repeats its name. */
export function url(path: string, params: Params = {}): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    for (const one of [value].flat()) {
      if (one !== undefined && one !== null && one !== "" && one !== false) query.append(name, String(one));
    }
  }
  const text = query.toString().replace(/%3A|%2F|%2C/g, decodeURIComponent);
  return text ? `${path}?${text}` : path;
}

const part = encodeURIComponent;

export function jobApi(id: JobId, below = "", params: Params = {}): string {
  const { namespace, name } = splitJob(id);
  return url(`/v1/jobs/${part(name)}${below}`, { namespace, ...params });
}

export function jobPage(id: JobId, tab = "history", params: Params = {}): string {
  const { namespace, name } = splitJob(id);
  return url(`/ui/jobs/${part(namespace)}/${part(name)}/${tab}`, params);
}

export const runApi = (id: string, below = "", params: Params = {}) => url(`/v1/runs/${part(id)}${below}`, params);
export const runPage = (id: string, params: Params = {}) => url(`/ui/runs/${part(id)}`, params);
export const nodeApi = (name: string, below: string) => `/v1/nodes/${part(name)}${below}`;
export const nodePage = (name: string) => `/ui/nodes/${part(name)}`;
export const poolApi = (name: string) => `/v1/pools/${part(name)}`;
export const poolPage = (name: string) => `/ui/pools/${part(name)}`;

/** A calendar is identified as a job is. */
export const calendarApi = (id: string) => url(`/v1/calendars/${part(splitJob(id).name)}`, { namespace: splitJob(id).namespace });
export const calendarPage = (id: string) => `/ui/calendars/${part(splitJob(id).namespace)}/${part(splitJob(id).name)}`;

/** The ledger of one job. */
export function ledgerPage(id: JobId, params: Params = {}): string {
  const { namespace, name } = splitJob(id);
  return url("/ui/ledger", { ns: namespace, job: name, ...params });
}
