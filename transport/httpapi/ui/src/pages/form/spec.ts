// The form edits a job's spec, and the node turns the spec into HCL. Every change here keeps the attributes that the
// form does not show.

import type { Constraint, JobSpec, Subscription, TaskSpec } from "./draft";

export const replaceAt = <T>(list: T[] = [], at: number, change: Partial<T>) =>
  list.map((item, i) => (i === at ? { ...item, ...change } : item));

export const removeAt = <T>(list: T[] = [], at: number) => list.filter((_, i) => i !== at);

export const toggled = (list: string[] = [], item: string, on: boolean) => [
  ...list.filter((other) => other !== item),
  ...(on ? [item] : []),
];

/** A name with the given prefix that no item has. */
export function freeName(prefix: string, items: { name?: string }[] = []): string {
  let n = items.length + 1;
  while (items.some(({ name }) => name === `${prefix}${n}`)) n++;
  return `${prefix}${n}`;
}

/** Whether the strings or expressions of a job read the output of a task. The form cannot rename such references. */
export function isRead({ tasks = [], notify = [] }: JobSpec, name = ""): boolean {
  const text = JSON.stringify([tasks, notify]);
  return text.includes(`tasks.${name}.output`) || text.includes(`tasks.${name}.body`);
}

/** Gives the browser's zone to each schedule whose zone is empty, unless it gets a zone from its job or its namespace. */
export function withZones(spec: JobSpec, inherited: string | undefined, browser: string): JobSpec {
  const zoneOf = (own?: string) => (own === "" && !inherited ? browser : own);
  return { ...spec, schedules: spec.schedules?.map((schedule) => ({ ...schedule, timezone: zoneOf(schedule.timezone) })) };
}

/**
 * Renames a task, or removes it with its notify blocks if `name` is undefined. The tasks that depended on a removed task
 * depend on its dependencies instead, so that they keep their place in the order.
 */
export function renameTask(spec: JobSpec, at: number, name?: string): JobSpec {
  const old = spec.tasks?.[at]?.name;
  const renamed = (other?: string) => (other === old ? name : other);
  const tasks = spec.tasks?.map((task) => ({
    ...task,
    depends_on: task.depends_on && [
      ...new Set(task.depends_on.flatMap((other) => renamed(other) ?? spec.tasks?.[at]?.depends_on ?? [])),
    ],
    shards: task.shards && { ...task.shards, items_from: renamed(task.shards.items_from) },
  }));
  return {
    ...spec,
    tasks: name === undefined ? removeAt(tasks, at) : replaceAt(tasks, at, { name }),
    output_from: renamed(spec.output_from),
    notify: spec.notify
      ?.filter(({ task }) => name !== undefined || task !== old)
      .map((block) => ({ ...block, task: renamed(block.task), params_from: renamed(block.params_from) })),
  };
}

/** The capabilities of the drivers that the form can edit, as in model.Driver. */
const drivers: Record<string, Partial<Record<"process" | "script" | "image" | "request" | "handler", true>>> = {
  exec: { process: true },
  shell: { process: true, script: true },
  podman: { process: true, image: true },
  http: { request: true },
  "xxl-job": { handler: true },
};

export const capabilities = (driver?: string) => drivers[driver || "exec"] ?? {};

/** The change that gives a task another driver, and removes the attributes that this driver does not accept. */
export function driverChange(task: TaskSpec, driver: string, user?: string): Partial<TaskSpec> {
  const { process, script, image, request, handler } = capabilities(driver);
  return {
    driver,
    command: process ? task.command : undefined,
    args: process && !script ? task.args : undefined,
    env: process ? task.env : undefined,
    user: process ? (task.user ?? user) : undefined,
    shell: undefined,
    script_references: undefined,
    http: request ? { url: "" } : undefined,
    handler: handler ? { app: "", name: "" } : undefined,
    shards: task.shards?.per_executor ? undefined : task.shards,
    container: image ? { image: "" } : undefined,
  };
}

/** The routing of an xxl-job task as a job file spells it. The spec stores a broadcast in the task's shards. */
export const routingOf = ({ handler, shards }: Pick<TaskSpec, "handler" | "shards">) =>
  shards?.per_executor ? "broadcast" : handler?.routing || "round_robin";

/** The change that gives an xxl-job task another routing. */
export function routingChange({ handler, shards }: TaskSpec, routing: string): Partial<TaskSpec> {
  if (routing === "broadcast") return { handler: { ...handler, routing: undefined }, shards: { ...shards, per_executor: true } };
  return { handler: { ...handler, routing }, shards: shards?.per_executor ? undefined : shards };
}

/** Whether the task still lacks the command, URL, image or handler that its driver needs. */
export function isBlank({ name, driver, command, http, container, handler }: TaskSpec): boolean {
  if (handler) return !name || !handler.app || !handler.name;
  return !name || !(capabilities(driver).process && !container ? command : (http?.url ?? container?.image ?? true));
}

/** Ends each script of several lines with a line break, so that the job file shows it line by line. */
export function withWholeLines(spec: JobSpec, original?: JobSpec): JobSpec {
  const unchanged = new Set(original?.tasks?.map(({ command }) => command));
  const whole = ({ driver, command }: TaskSpec) =>
    capabilities(driver).script && command?.includes("\n") && !unchanged.has(command) ? command.replace(/\n?$/, "\n") : command;
  return { ...spec, tasks: spec.tasks?.map((task) => ({ ...task, command: whole(task) })) };
}

export const splitList = (text: string) =>
  text
    .split(/[,，]/)
    .map((value) => value.trim())
    .filter(Boolean);

/** The values that a constraint accepts, or undefined if a list with commas cannot express the constraint. */
export function acceptedValues({ operator = "=", value = "", values = [] }: Constraint): string[] | undefined {
  if (operator !== "=" && operator !== "in") return undefined;
  const all = operator === "in" ? values : [value];
  return all.every((one) => splitList(one)[0] === one) ? all : undefined;
}

/** The change that makes a constraint accept the values of a list with commas. */
export function accepting(typed: string): Constraint {
  const values = splitList(typed);
  return values.length === 1
    ? { operator: undefined, value: values[0], values: undefined }
    : { operator: "in", value: undefined, values };
}

/** Whether overlap_by or a schedule names a parameter. The form does not edit these settings. */
export const isParamNamed = ({ overlap_by: names = [], schedules = [] }: JobSpec, name = "") =>
  names.includes(name) || schedules.some(({ params = {} }) => Object.hasOwn(params, name));

/** Whether a receiver with the events `on` gets an event of a job. */
export function receives({ add = [], mute = [] }: Subscription, on: string[], event: string): boolean {
  return add.includes(event) || (on.includes(event) && !mute.includes(event) && !mute.includes("all"));
}

/** The job's receiver blocks after one receiver has been set to get an event or not. */
export function subscribe(blocks: Subscription[] = [], name: string, on: string[], event: string, wanted: boolean) {
  const old = blocks.find((block) => block.name === name) ?? { name };
  const neutral = { ...old, add: toggled(old.add, event, false), mute: toggled(old.mute, event, false) };
  if (receives(neutral, on, event) !== wanted) neutral[wanted ? "add" : "mute"].push(event);
  const all = blocks.includes(old) ? blocks.map((block) => (block === old ? neutral : block)) : [...blocks, neutral];
  return all.filter(({ add, mute, after_failures: failures }) => !!add?.length || !!mute?.length || !!failures);
}

/**
 * The part of the form that a line of the generated job file belongs to: "job", or a block such as "task 0". The node
 * indents the blocks of a job by two spaces, and their contents by more.
 */
export function blockAt(text: string, line: number): string {
  const counts = new Map<string, number>();
  let block = "job";
  for (const content of text.split("\n").slice(0, Math.max(0, line))) {
    const kind = /^ {2}(\w+) (".*" )?\{$/.exec(content)?.[1];
    if (!kind) continue;
    block = `${kind} ${counts.get(kind) ?? 0}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return block;
}
