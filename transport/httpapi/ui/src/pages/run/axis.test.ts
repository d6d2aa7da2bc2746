import assert from "node:assert/strict";
import { test } from "node:test";
import { axisOf } from "./axis";

// Two attempts overlap, a third follows after a short pause, and the retry comes much later.
const periods = [
  { from: 9000, to: 9010 },
  { from: 100, to: 150 },
  { from: 110, to: 120 },
  { from: 160, to: 200 },
];

test("the axis leaves out the wait before a retry, but no other pause", () => {
  assert.deepEqual([100, 150, 160, 200, 5000, 9000, 9010].map(axisOf(periods, 1)), [0, 50, 60, 100, 100, 100, 110]);
});

test("the axis of a run without a retry has all pauses", () => {
  assert.equal(axisOf(periods, 0)(9010), 8910);
});
