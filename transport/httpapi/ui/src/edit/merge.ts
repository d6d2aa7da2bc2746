// Applies a person's changes to a newer version of an object.

export interface Merged<T> {
  merged: T;
  /** The attributes that both have changed in different ways. They have the person's value. */
  overlaps: string[];
}

type Fields = Record<string, unknown>;

/** It is false for a number that is kept as raw JSON. */
export const isObject = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** A text that is the same for equal values, whatever the order of their fields. */
function canonical(value: unknown): string {
  const sorted = (fields: Fields) => Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
  return JSON.stringify(value ?? null, (_, inner: unknown) => (isObject(inner) ? sorted(inner) : inner));
}

export const equal = (a: unknown, b: unknown) => canonical(a) === canonical(b);

/** Lists of blocks that are identified by their names. */
const namedLists = new Set(["tasks", "params", "receivers", "files", "pools"]);

/** Lists of independent values, so that the additions and removals of both people can be kept. */
const sets = new Set(
  "add after approvers at depends_on holidays mention mute on one_of overlap_by shared_with to values workdays".split(" "),
);

/** Gives each item of a list a key. An item has the same key as the item of the base from which it comes. */
function keyed(field: string, base: unknown[], list: unknown[]): Map<string, unknown> {
  const keysOf = (items: unknown[]) => {
    const counts = new Map<string, number>();
    return items.map((item) => {
      const key = canonical(namedLists.has(field) && isObject(item) ? item.name : item);
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      return `${count} ${key}`;
    });
  };
  const [old, keys] = [keysOf(base), keysOf(list)];
  // A block without a name, such as a schedule, counts as edited if it is the only difference between the lists.
  const isEdit =
    !namedLists.has(field) &&
    !sets.has(field) &&
    old.length === keys.length &&
    keys.filter((key, i) => key !== old[i]).length === 1;
  return new Map((isEdit ? old : keys).map((key, i) => [key, list[i]]));
}

/**
 * Whether the items of two edits of a list cannot be matched. An item that is missing may have been replaced by a new one, for
 * example by renaming it. If the other edit has changed that item too, keeping both results would run work twice.
 */
function isContested(base: Map<string, unknown>, mine: Map<string, unknown>, theirs: Map<string, unknown>): boolean {
  const added = (list: Map<string, unknown>) => [...list.keys()].filter((key) => !base.has(key)).sort();
  const isDisputed = ([key, item]: [string, unknown]) =>
    !(mine.has(key) && theirs.has(key)) && !equal(mine.get(key), item) && !equal(theirs.get(key), item);
  return !equal(added(mine), added(theirs)) && [...base].some(isDisputed);
}

/** Merges two edits of one base. Where they contradict each other, `mine` wins. */
export function merge<T>(base: T, mine: T, theirs: T): Merged<T> {
  const overlaps: string[] = [];
  /** Returns undefined if the edits contradict each other. */
  const mergeLists = (path: string, field: string, old: unknown[], own: unknown[], other: unknown[]) => {
    const [b, m, t] = [keyed(field, old, old), keyed(field, old, own), keyed(field, old, other)];
    if (isContested(b, m, t)) return undefined;
    const items = [...new Set([...t.keys(), ...m.keys()])].flatMap((key, i) => {
      const item = m.get(key) ?? t.get(key);
      const label = isObject(item) && typeof item.name === "string" ? item.name : i + 1;
      const merged = mergeValues(`${path} ${label}`, "", b.get(key), m.get(key), t.get(key));
      return merged === undefined ? [] : [merged];
    });
    // An empty list can have a meaning that neither person has chosen: without approvers, every operator may approve.
    return items.length === 0 && own.length > 0 && other.length > 0 ? undefined : items;
  };
  const mergeValues = (path: string, field: string, old: unknown, own: unknown, other: unknown): unknown => {
    if (equal(own, old)) return other;
    if (equal(other, old) || equal(other, own)) return own;
    // An empty list or map is omitted. An item of a list is only missing if it was removed.
    const present = [old, own, other].filter((value) => value !== undefined);
    if (present.every(isObject) && (field !== "" || (own && other))) {
      const names = [...new Set(present.flatMap(Object.keys))];
      const get = (fields: unknown, name: string) => (isObject(fields) && Object.hasOwn(fields, name) ? fields[name] : undefined);
      const mergeField = (name: string) => mergeValues(`${path} ${name}`, name, get(old, name), get(own, name), get(other, name));
      return Object.fromEntries(names.map((name) => [name, mergeField(name)]).filter(([, value]) => value !== undefined));
    }
    if (present.every(Array.isArray) && (sets.has(field) || present.flat().every(isObject))) {
      const list = (value: unknown) => (value ?? []) as unknown[];
      const items = mergeLists(path, field, list(old), list(own), list(other));
      if (items) return items;
    }
    overlaps.push(path.trim());
    return own;
  };
  return { merged: mergeValues("", "", base, mine, theirs) as T, overlaps };
}
