// Lays a graph of tasks out in layers from left to right, in time that grows as n log n.

export interface Vertex {
  name: string;
  /** Names that the graph does not have are ignored. */
  depends_on?: readonly string[];
}

export interface Point {
  x: number;
  y: number;
}

/** The middle of the left side of a vertex, and its width. All vertices of a layer are equally wide. */
export interface Place extends Point {
  width: number;
}

export interface Layout {
  /** In the order of the graph. */
  places: Place[];
  /** Each edge passes the layers between its ends at `through`, where no vertex stands. */
  edges: { from: number; to: number; through: Place[] }[];
  width: number;
  height: number;
}

/** The smallest size of a vertex. */
export const box = { width: 176, height: 44 };
const gap = { x: 56, y: 14 };
const margin = 16;
/** Beyond so many, long edges pass behind the vertices. */
const maxWaypoints = 20_000;

/** The places in the graph of what each vertex depends on. */
export function predecessorsOf(graph: readonly Vertex[]): number[][] {
  const places = new Map(graph.map(({ name }, i) => [name, i]));
  return graph.map(({ depends_on = [] }) => [...new Set(depends_on)].flatMap((name) => places.get(name) ?? []));
}

/** The length of the longest path to each vertex. */
export function layersOf(predecessors: number[][]): number[] {
  const layers = predecessors.map(() => 0);
  const unmet = predecessors.map((list) => list.length);
  const successors = predecessors.map((): number[] => []);
  predecessors.forEach((list, to) => list.forEach((from) => successors[from]?.push(to)));
  const ready = unmet.flatMap((n, i) => (n === 0 ? [i] : []));
  for (const from of ready) {
    for (const to of successors[from] ?? []) {
      layers[to] = Math.max(layers[to] ?? 0, (layers[from] ?? 0) + 1);
      if ((unmet[to] = (unmet[to] ?? 0) - 1) === 0) ready.push(to);
    }
  }
  return layers;
}

/** What takes room in a layer: a vertex, or an edge on its way. */
interface Slot extends Place {
  height: number;
  sources: Slot[];
}

/** Puts each slot as near to the middle of its sources as its neighbours allow: slots that collide move as one block. */
function settle(layer: Slot[]): void {
  for (const slot of layer) slot.y = slot.sources.reduce((sum, source) => sum + source.y, 0) / (slot.sources.length || 1);
  layer.sort((a, b) => a.y - b.y);
  const blocks: { first: number; count: number; top: number; height: number }[] = [];
  layer.forEach((slot, first) => {
    let block = { first, count: 1, top: slot.y - slot.height / 2, height: slot.height };
    for (let above; (above = blocks.at(-1)) && above.top + above.height > block.top; blocks.pop()) {
      const count = above.count + block.count;
      const top = (above.top * above.count + (block.top - above.height) * block.count) / count;
      block = { first: above.first, count, top, height: above.height + block.height };
    }
    blocks.push(block);
  });
  for (const block of blocks) {
    let top = block.top;
    for (const slot of layer.slice(block.first, block.first + block.count)) {
      slot.y = top + slot.height / 2;
      top += slot.height;
    }
  }
}

/** `widths` has the width that each vertex needs, in the order of the graph. */
export function layOut(graph: readonly Vertex[], widths: number[] = []): Layout {
  const predecessors = predecessorsOf(graph);
  const depths = layersOf(predecessors);
  const layers: Slot[][] = [];
  const layerWidths: number[] = [];
  depths.forEach((depth, i) => (layerWidths[depth] = Math.max(layerWidths[depth] ?? box.width, widths[i] ?? 0)));
  const lefts = [margin];
  for (const width of layerWidths) lefts.push((lefts.at(-1) ?? 0) + width + gap.x);
  const slotIn = (depth: number, height: number, sources: Slot[]) => {
    const slot = { x: lefts[depth] ?? 0, y: 0, width: layerWidths[depth] ?? 0, height, sources };
    (layers[depth] ??= []).push(slot);
    return slot;
  };
  const places = depths.map((depth) => slotIn(depth, box.height + gap.y, []));
  let waypoints = 0;
  const edges = predecessors.flatMap((list, to) =>
    list.map((from) => {
      const [begin = 0, end = 0] = [depths[from], depths[to]];
      const through: Slot[] = [];
      let last = places.slice(from, from + 1);
      if (waypoints + end - begin <= maxWaypoints) {
        for (let depth = begin + 1; depth < end; depth++, waypoints++) through.push(...(last = [slotIn(depth, gap.y, last)]));
      }
      places[to]?.sources.push(...last);
      return { from, to, through };
    }),
  );
  layers.forEach(settle);
  const all = layers.flat();
  const top = all.reduce((least, slot) => Math.min(least, slot.y - slot.height / 2), 0) - margin;
  for (const slot of all) slot.y -= top;
  const height = all.reduce((most, slot) => Math.max(most, slot.y + slot.height / 2), 0) + margin;
  return { places, edges, width: (lefts.at(-1) ?? 0) - gap.x + margin, height };
}
