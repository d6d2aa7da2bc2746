import assert from "node:assert/strict";
import { test } from "node:test";
import { sideBySide } from "./diff";

test("removed lines stand beside those that take their place", () => {
  const unified = ["--- version 1", "+++ version 2", "@@ -1,4 +1,3 @@", " a", "-b", "--- c", "+B", " d", "@@ -9 +8,2 @@", "-x"];
  const rows = sideBySide([...unified, "\\ No newline at end of file", "+y\r", "+z", ""].join("\n"));
  const side = (s) => (s ? `${s.line}${s.text}` : "");
  assert.deepEqual(
    rows.map(({ left, right, changed }) => side(left) + (changed ? "≠" : "=") + side(right)),
    ["1a=1a", "2b≠2B", "3-- c≠", "4d=3d", "=", "9x≠8y", "≠9z"],
  );
  assert.deepEqual(sideBySide(""), []);
});
