import assert from "node:assert/strict";
import { test } from "node:test";
import { secretValue } from "./secretValue";

void test("a secret loses only a byte order mark and one final line break", () => {
  for (const [entered, stored] of Object.entries({
    "a\n": "a",
    "a\r\n": "a",
    "a\r": "a",
    "a\n\n": "a\n",
    "\uFEFFa": "a",
    " a ": " a ",
    "\nBEGIN\nkey\nEND\n": "\nBEGIN\nkey\nEND",
  }))
    assert.equal(secretValue(entered), stored);
});
