// The form edits a job's spec, and the node turns the spec into HCL. Every change here keeps the attributes that the
// form does not show.

import { removeAt, replaceAt, splitList, toggled } from "../../edit/lists";
import type { Constraint, JobSpec, Parkable, Schedule, Subscription, TaskSpec } from "./types";

/**
 * The change that parks the attributes which no longer apply, and brings back those which apply again. `applies` says for
 * each attribute whether it does.
 */
export function parking<T extends object>(item: Parkable<T>, applies: { [Name in keyof T]?: boolean }): Partial<Parkable<T>> {
  const change: Partial<T> = {};
  const parked = { ...item.parked } as Partial<T>;
  for (const name of Object.keys(applies) as (keyof T)[]) {
    const value = item[name] ?? parked[name];
    [change[name], parked[name]] = applies[name] ? [value, undefined] : [undefined, value];
  }
  return { ...change, parked };
}

export function withoutParked(spec: JobSpec): JobSpec {
  const drop = <T extends object>(item: T) => ({ ...item, parked: undefined });
  return { ...drop(spec), params: spec.params?.map(drop), schedules: spec.schedules?.map(drop), tasks: spec.tasks?.map(drop) };
}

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

/** The zone of a schedule that has none of its own. Only a schedule that the form has added has a parked one. */
export const fallbackZone = ({ parked }: Schedule, inherited?: string) => inherited ?? parked?.timezone ?? "UTC";

/** Gives each added schedule its parked zone, unless it has a zone or gets one from its job or its namespace. */
export function withZones(spec: JobSpec, inherited?: string): JobSpec {
  const zoneOf = ({ timezone, parked }: Schedule) => (timezone || inherited ? timezone : parked?.timezone);
  return { ...spec, schedules: spec.schedules?.map((schedule) => ({ ...schedule, timezone: zoneOf(schedule) })) };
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

/** The change that gives a task another driver. `user` is the user of a task that runs a process for the first time. */
export function driverChange(task: TaskSpec, driver: string, user?: string): TaskSpec {
  const { process, script, image, request, handler } = capabilities(driver);
  const change = parking(task, {
    command: process,
    args: process && !script,
    env: process,
    user: process,
    shell: script,
    script_references: script,
    http: request,
    handler,
    container: image,
    ...((task.shards ?? task.parked?.shards)?.per_executor && {
      shards: handler && !(task.handler ?? task.parked?.handler)?.routing,
    }),
  });
  if (process && change.command === undefined) change.user ??= user;
  if (request) change.http ??= { url: "" };
  if (handler) change.handler ??= { app: "", name: "" };
  if (image) change.container ??= { image: "" };
  return { ...change, driver };
}

/** The routing of an xxl-job task as a job file spells it. The spec stores a broadcast in the task's shards. */
export const routingOf = ({ handler, shards }: Pick<TaskSpec, "handler" | "shards">) =>
  shards?.per_executor ? "broadcast" : handler?.routing || "round_robin";

/** The change that gives an xxl-job task another routing. */
export function routingChange(task: TaskSpec, routing: string): TaskSpec {
  const broadcast = routing === "broadcast";
  const handler = { ...task.handler, routing: broadcast ? undefined : routing };
  if (!broadcast && !task.shards?.per_executor) return { handler };
  // Parked shards with per_executor would return with the next change of the driver.
  const shards = task.shards && { ...task.shards, per_executor: undefined };
  const change = parking({ ...task, shards }, { shards: broadcast });
  return { ...change, handler, shards: broadcast ? { ...change.shards, per_executor: true } : undefined };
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
