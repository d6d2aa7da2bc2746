import assert from "node:assert/strict";
import { test } from "node:test";
import { blockAt } from "../../edit/blocks";
import { splitList } from "../../edit/lists";
import { mergeJobs } from "./mergeJobs";
import { cronOf, parseSchedule } from "./repeat";
import { acceptedValues, accepting, isRead, receives, renameTask, subscribe, withWholeLines, withZones } from "./spec";

void test("a simple choice shows only the schedules that it can reproduce", () => {
  for (const [cron, repeat] of Object.entries({
    "30 2 * * *": "daily",
    "0 9 * * MON,FRI": "weekly",
    "5 23 31 * *": "monthly",
    "0 9 1 * MON": "cron",
    "*/5 * * * *": "cron",
    "0 0 9 * * *": "cron",
    "0 9 * JAN *": "cron",
  })) {
    const parsed = parseSchedule({ cron });
    assert.equal(parsed.repeat, repeat);
    if (repeat !== "cron") assert.equal(cronOf(parsed.repeat, parsed), cron);
  }
  assert.equal(cronOf("weekly", { time: "09:00", days: [], day: "1" }), "");
});

void test("renaming and removing a task updates the references to it", () => {
  const spec = { tasks: [{ name: "a" }, { name: "b", depends_on: ["a"], cpu: 2 }], notify: [{ task: "a" }, { kind: "exec" }] };
  const plain = (value: unknown) => JSON.parse(JSON.stringify(value)) as unknown;
  assert.deepEqual(plain(renameTask(spec, 0, "c")), {
    tasks: [{ name: "c" }, { name: "b", depends_on: ["c"], cpu: 2 }],
    notify: [{ task: "c" }, { kind: "exec" }],
  });
  assert.deepEqual(plain(renameTask(spec, 0)), { tasks: [{ name: "b", depends_on: [], cpu: 2 }], notify: [{ kind: "exec" }] });
});

void test("a script that was not edited is not changed", () => {
  const spec = { tasks: [{ driver: "shell", command: "a\nb" }] };
  assert.equal(withWholeLines(spec, spec).tasks?.[0]?.command, "a\nb");
  assert.equal(withWholeLines(spec).tasks?.[0]?.command, "a\nb\n");
});

void test("a receiver block exists only while the job differs from the receiver", () => {
  const on = ["failure"];
  const muted = subscribe([], "ops", on, "failure", false);
  assert.deepEqual(muted, [{ name: "ops", add: [], mute: ["failure"] }]);
  assert.deepEqual(subscribe(muted, "ops", on, "failure", true), []);
  const [block = {}] = subscribe([{ name: "ops", mute: ["all"] }], "ops", on, "failure", true);
  assert.equal(receives(block, on, "failure"), true);
});

void test("a line belongs to the block above it", () => {
  const text = 'job "a" {\n  labels = {\n  }\n  task "x" {\n    command = <<-EOT\n      task "y" {\n    EOT\n  }\n  task "z" {\n';
  assert.deepEqual(
    [0, 2, 7, 9].map((line) => blockAt(text, line)),
    ["job", "job", "task 0", "task 1"],
  );
});

void test("removing a task keeps the order of the others", () => {
  const tasks = [{ name: "a" }, { name: "b", depends_on: ["a"] }, { name: "c", depends_on: ["b", "a"] }];
  assert.deepEqual(renameTask({ tasks }, 1).tasks?.[1]?.depends_on, ["a"]);
  assert.deepEqual(renameTask({ tasks: tasks.with(2, { name: "c", depends_on: ["b"] }) }, 1).tasks?.[1]?.depends_on, ["a"]);
});

void test("a task whose output is read is found", () => {
  const spec = { tasks: [{ command: "${tasks.a.output}", exprs: [{ reads: ["tasks.b.body"] }] }] };
  assert.deepEqual(
    ["a", "b", "c"].map((name) => isRead(spec, name)),
    [true, true, false],
  );
});

void test("only an added schedule with nothing to inherit gets the browser's zone", () => {
  const added = { parked: { timezone: "Asia/Tokyo" } };
  const zones = (inherited?: string) =>
    withZones({ schedules: [added, {}, { ...added, timezone: "UTC" }] }, inherited).schedules?.map((s) => s.timezone);
  assert.deepEqual(zones(), ["Asia/Tokyo", undefined, "UTC"]);
  assert.deepEqual(zones("Europe/Berlin"), [undefined, undefined, "UTC"]);
});

void test("a stored item with a comma is not split", () => {
  assert.deepEqual(splitList("a, group:cn=x,ou=y, b，c", ["group:cn=x,ou=y"]), ["a", "group:cn=x,ou=y", "b", "c"]);
});

void test("a merge keeps each expression with its string", () => {
  const job = (command: string, dir: string, ...sources: string[]) => ({
    tasks: [{ name: "t", command, dir, exprs: sources.map((source) => ({ source })) }],
  });
  assert.deepEqual(
    mergeJobs(job("a", "${expr.0}", "old()"), job("${expr.0}", "${expr.1}", "mine()", "old()"), job("a", "${expr.0}", "new()")),
    { merged: job("${expr.0}", "${expr.1}", "mine()", "new()"), overlaps: [] },
  );
});

void test("only a constraint that a list can express is edited", () => {
  assert.deepEqual(acceptedValues(accepting(" a，b, ")), ["a", "b"]);
  assert.deepEqual(acceptedValues(accepting("")), []);
  assert.equal(accepting("a,").value, "a");
  for (const rule of [{ operator: "!=", value: "a" }, { value: "a,b" }, { value: " a" }, {}])
    assert.equal(acceptedValues(rule), undefined);
});
