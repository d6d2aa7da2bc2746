import assert from "node:assert/strict";
import { test } from "node:test";
import { hcl } from "./pages/apply/hcl";
import { parseVariables } from "./pages/apply/input";
import { sideBySide } from "./pages/job/diff";
import { parseSpan } from "./pages/timeline/span";
import { utcText } from "./time/wallclock";

const pieces = [
  ...'09-+.:=#"\\{}[] \n\rTZhmsdé😀',
  "/*",
  "*/",
  "<<-E\n",
  "E",
  "@@ -1 +1 @@\n",
  "2026-03-29T02:30:00",
  "1e999",
  "now",
  "24h",
];

test("what reads users' text takes any, and what it accepts can be shown", () => {
  let seed = 1;
  const draw = (n) => (seed = (seed * 48271) % 2147483647) % n;
  const textOf = (most) => Array.from({ length: draw(most) + 1 }, () => pieces[draw(pieces.length)]).join("");
  let spans = 0;
  for (let i = 0; i < 5000; i++) {
    const text = textOf(30);
    assert.equal(hcl.parser.parse(text).length, text.length);
    assert.ok(sideBySide(text).every((row) => row !== undefined));
    assert.ok(Object.keys(parseVariables(text).values).every((name) => /^[^\s=]+$/.test(name)));
    const span = parseSpan(textOf(3), textOf(2), Date.UTC(2026, 5));
    if (span && ++spans) assert.ok(utcText(span.from) < utcText(span.to));
  }
  assert.ok(spans > 0);
});
