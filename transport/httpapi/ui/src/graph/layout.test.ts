import assert from "node:assert/strict";
import { test } from "node:test";
import { collapse } from "./collapse";
import { box, layOut } from "./layout";

/** A graph in which each task depends on up to three of the `reach` tasks before it. */
function randomGraph(size, reach, seed) {
  const draw = (n) => (seed = (seed * 48271) % 2147483647) % n;
  return Array.from({ length: size }, (_, i) => ({
    name: `t${i}`,
    depends_on: Array.from({ length: i && draw(4) }, () => `t${i - 1 - draw(Math.min(i, reach))}`),
  })).reverse();
}

const chain = Array.from({ length: 10_000 }, (_, i) => ({ name: `t${i}`, depends_on: i ? [`t${i - 1}`] : [] }));
const fan = [{ name: "split" }, ...chain.slice(2).map(({ name }) => ({ name, depends_on: ["split"] }))];
fan.push({ name: "merge", depends_on: fan.slice(1).map(({ name }) => name) });
const graphs = [[], chain, fan, randomGraph(10_000, 5000, 1), ...[2, 3, 4, 5, 6].map((seed) => randomGraph(60, 10, seed))];

test("edges lead to the right, and nothing overlaps or leaves the drawing", () => {
  for (const graph of graphs) {
    const { places, edges, width, height } = layOut(graph);
    assert.equal(edges.length, graph.flatMap(({ depends_on = [] }) => [...new Set(depends_on)]).length);
    for (const { from, to } of edges) assert.ok(places[from].x + box.width < places[to].x);
    const all = [
      ...places.map((place) => ({ ...place, half: box.height / 2 })),
      ...edges.flatMap(({ through }) => through.map((p) => ({ ...p, half: 1 }))),
    ];
    all.sort((a, b) => a.x - b.x || a.y - b.y);
    all.forEach((place, i) => {
      assert.ok(place.y >= place.half && place.y + place.half <= height && place.x + box.width <= width);
      if (all[i - 1]?.x === place.x) assert.ok(place.y - all[i - 1].y >= place.half + all[i - 1].half);
    });
  }
});

test("groups are few, have each task once, and form no cycle", () => {
  for (const graph of graphs) {
    const groups = collapse(graph);
    assert.ok(groups.length <= 100);
    assert.equal(new Set(groups.flatMap(({ members }) => members)).size, graph.length);
    const { places, edges } = layOut(groups);
    for (const { from, to } of edges) assert.ok(places[from].x < places[to].x);
  }
  assert.deepEqual(
    collapse(fan).map(({ label, members }) => `${label} ${members.length}`),
    ["split 1", "t* 9998", "merge 1"],
  );
});
