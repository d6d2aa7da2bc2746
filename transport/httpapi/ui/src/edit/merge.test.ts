import assert from "node:assert/strict";
import { test } from "node:test";
import { merge } from "./merge";

function expect(base: object, mine: object, theirs: object, merged: object, overlaps: string[] = []): void {
  assert.deepEqual(merge(base, mine, theirs), { merged, overlaps });
}

void test("the holidays of both people are kept", () => {
  const days = (...dates: string[]) => ({ holidays: dates.map((from) => ({ from, name: "Closed" })) });
  expect(days("a", "b"), days("b", "c"), days("a", "b", "d"), days("b", "d", "c"));
  expect({}, days("a"), days("b"), days("b", "a"));
  expect(days("a"), days("a", "b"), days("b"), days("b"));
});

void test("edits of one schedule do not make it two", () => {
  const second = { every: "1h" };
  expect(
    { schedules: [{ cron: "a" }, second] },
    { schedules: [{ cron: "b" }, second] },
    { schedules: [{ cron: "a", timezone: "UTC" }, second] },
    { schedules: [{ cron: "b", timezone: "UTC" }, second] },
  );
  expect(
    { schedules: [{ cron: "a" }, second] },
    { schedules: [{ cron: "a" }, { every: "2h" }] },
    { schedules: [second] },
    { schedules: [{ every: "2h" }] },
  );
});

void test("tasks are matched by their names", () => {
  expect(
    { tasks: [{ name: "a" }, { name: "b" }] },
    { tasks: [{ name: "a", env: { X: "1" } }] },
    { tasks: [{ name: "c" }, { name: "b" }, { name: "a", env: { constructor: "2" } }] },
    { tasks: [{ name: "c" }, { name: "a", env: { X: "1", constructor: "2" } }] },
  );
});

void test("contradictions keep the person's value, and are reported", () => {
  expect({ limit: 1 }, { limit: 2 }, { limit: 3 }, { limit: 2 }, ["limit"]);
  expect({ args: ["a"] }, { args: ["a", "b"] }, { args: ["c", "a"] }, { args: ["a", "b"] }, ["args"]);
  const [old, edited] = [{ tasks: [{ name: "a", cpu: 1, user: "u" }] }, { tasks: [{ name: "a", cpu: 2, user: "u" }] }];
  expect(old, edited, { tasks: [] }, edited, ["tasks a"]);
  expect(old, { tasks: [] }, edited, { tasks: [] }, ["tasks a"]);
});

void test("two replacements of one item are not both kept", () => {
  const keepsMine = (field: string, base: unknown[], mine: unknown[], theirs: unknown[]) =>
    expect({ [field]: base }, { [field]: mine }, { [field]: theirs }, { [field]: mine }, [field]);
  keepsMine("at", ["10:00"], ["11:00"], ["12:00"]);
  keepsMine("tasks", [{ name: "a" }], [{ name: "b" }], [{ name: "c" }]);
  keepsMine("tasks", [{ name: "a" }], [{ name: "a", cpu: 1 }], [{ name: "c" }]);
  keepsMine("holidays", [{ from: "1", to: "5" }], [{ from: "1", to: "3" }], [{ from: "1", to: "7" }]);
  keepsMine(
    "schedules",
    [{ cron: "2" }, { cron: "14" }],
    [{ cron: "15" }],
    [{ cron: "2", timezone: "Asia/Tokyo" }, { cron: "14" }],
  );
  keepsMine("approvers", ["a", "b"], ["a"], ["b"]);
});
