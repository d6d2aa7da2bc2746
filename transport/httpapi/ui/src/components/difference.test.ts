import assert from "node:assert/strict";
import { test } from "node:test";
import { difference } from "./difference";

void test("a change is reduced to the parts that differ", () => {
  const cases: [path: string, old: unknown, now: unknown, want: string][] = [
    ["on", ["slow", "late"], ["late", "start"], "items|on|slow|start"],
    ["order of tasks", ["a", "b"], ["b", "a"], 'changed|order of tasks|["a","b"]|["b","a"]'],
    ["args", ["-v"], ["-v", "-x"], 'changed|args|["-v"]|["-v","-x"]'],
    [
      "holidays 1972-12-25",
      undefined,
      { from: "1972-12-25", yearly: true, name: "Christmas" },
      "items|holidays||12-25 Christmas",
    ],
    ["url", "(redacted)", "(redacted)", "secret|url||"],
    ["default", "", undefined, 'unset|default|""|'],
    ["default", "a", "a ", 'changed|default|a|"a "'],
    ["command", "a\nb\nc\nd\n", "a\nb\nx\nd\n", "changed|command|…\nc\n…|…\nx\n…"],
    ["command", "a\nb", "a\nb\nc", "changed|command|…\nb|…\nb\nc"],
  ];
  for (const [path, old, now, want] of cases) {
    const got = difference({ path, old, new: now });
    assert.equal([got.kind, got.path, got.old, got.now].join("|"), want);
  }
});
