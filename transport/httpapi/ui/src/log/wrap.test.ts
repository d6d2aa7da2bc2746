import assert from "node:assert/strict";
import { test } from "node:test";
import { wrap } from "./wrap";

const wrapped = (text) => wrap([{ stream: "stdout", offset: 0, piece: 0, time: 0, text }], 4, () => 2).map((row) => row.text);

test("wrapping keeps every character, and the colors of a line", () => {
  assert.deepEqual(wrapped(""), [""]);
  assert.deepEqual(wrapped("abcd"), ["abcd"]);
  assert.deepEqual(wrapped("abcdefghi"), ["abcd", "efgh", "i"]);
  assert.deepEqual(wrapped("a数据😀b"), ["a数", "据😀", "b"]);
  assert.deepEqual(wrapped("a\x1b[31mbcde\x1b[0mfghi"), ["a\x1b[31mbcd", "\x1b[31me\x1b[0mfgh", "i"]);
});
