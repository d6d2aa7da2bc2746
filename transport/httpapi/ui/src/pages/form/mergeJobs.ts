// The strings of a task refer to its expressions by number, and each version of a task numbers them differently.

import { isObject, merge, type Merged } from "../../edit/merge";
import type { JobSpec, TaskSpec } from "./types";

type Expressions = NonNullable<TaskSpec["exprs"]>;

function mapStrings(value: unknown, convert: (text: string) => string): unknown {
  if (typeof value === "string") return convert(value);
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, convert));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, mapStrings(inner, convert)]));
}

/** Returns a task without its expressions, whose strings refer to the list `to` instead of `from`. It extends `to`. */
function renumbered(task: TaskSpec, from: Expressions, to: Expressions): TaskSpec {
  const renumber = (reference: string, n: string) => {
    const expr = from[Number(n)];
    if (!expr) return reference;
    const known = to.findIndex(({ source }) => source === expr.source);
    return `\${expr.${known >= 0 ? known : to.push(expr) - 1}}`;
  };
  return mapStrings({ ...task, exprs: undefined }, (text) => text.replace(/(?<!\$)\$\{expr\.(\d+)\}/g, renumber)) as TaskSpec;
}

/** Merges versions of a job while all their tasks share one list of expressions. */
export function mergeJobs(base: JobSpec, mine: JobSpec, theirs: JobSpec): Merged<JobSpec> {
  const shared: Expressions = [];
  const sharing = (spec: JobSpec) => ({ ...spec, tasks: spec.tasks?.map((task) => renumbered(task, task.exprs ?? [], shared)) });
  const { merged, overlaps } = merge(sharing(base), sharing(mine), sharing(theirs));
  const tasks = merged.tasks?.map((task) => {
    const exprs: Expressions = [];
    return { ...renumbered(task, shared, exprs), exprs: exprs.length > 0 ? exprs : undefined };
  });
  return { merged: { ...merged, tasks }, overlaps };
}
