import { layersOf, predecessorsOf, type Vertex } from "./layout";

/** Above so many tasks a graph is shown in groups. */
export const collapseAbove = 300;
const maxGroups = 100;

export interface Group extends Vertex {
  /** What its tasks are called, with * for what differs. */
  label: string;
  /** Their places in the graph. */
  members: number[];
}

const stemOf = (name: string) => name.replace(/\d+/g, "*");

/**
 * Groups the tasks of a layer whose names differ only in numbers. If that leaves too many, it groups whole layers, and
 * then runs of layers. Edges between groups still lead from left to right.
 */
export function collapse(graph: readonly Vertex[]): Group[] {
  const predecessors = predecessorsOf(graph);
  const layers = layersOf(predecessors);
  const band = Math.ceil((layers.reduce((a, b) => Math.max(a, b), 0) + 1) / maxGroups);
  const byStem = graph.map(({ name }, i) => `${layers[i] ?? 0} ${stemOf(name)}`);
  const keys = new Set(byStem).size <= maxGroups ? byStem : layers.map((layer) => String(Math.floor(layer / band)));
  const groups = new Map<string, { members: number[]; stems: Set<string>; before: Set<string> }>();
  keys.forEach((key, i) => {
    const group = groups.get(key) ?? { members: [], stems: new Set(), before: new Set() };
    groups.set(key, group);
    group.members.push(i);
    group.stems.add(stemOf(graph[i]?.name ?? ""));
    for (const from of predecessors[i] ?? []) if (keys[from] !== key) group.before.add(keys[from] ?? "");
  });
  return [...groups].map(([name, { members, stems, before }]) => {
    const first = graph[members[0] ?? 0]?.name ?? "";
    const label = members.length === 1 ? first : stems.size === 1 ? stemOf(first) : `${first}, …`;
    return { name, label, members, depends_on: [...before] };
  });
}
