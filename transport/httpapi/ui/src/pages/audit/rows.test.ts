import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSubject, rowPerObject, verbOf } from "./rows";

void test("a row is split into its verb, its objects and its details", () => {
  for (const [command, subject, wanted] of [
    ["apply_file", "job web/a and 3 more", "applied|job web/a|and 3 more"],
    ["set_paused", "job a: resume", "resumed|job a|"],
    ["set_paused", "job a: pause, reason: job b: resume", "paused|job a|reason: job b: resume"],
    ["pause_many", "jobs --namespace web: resume", "resumed|jobs --namespace web"],
    ["retry_shards", "job a: run 01ABC, task load", "retried|job a|run 01ABC|task load"],
    ["decide_approval", "job a: run 01ABC, task ok: rejected", "rejected|job a|run 01ABC|task ok"],
    ["put_silence", "node n1: silence abc for 2h: silence x", "silenced|node n1|silence abc|for 2h: silence x"],
    ["expire_silence", "jobs with a=b in all namespaces: silence abc", "ended|silence abc|jobs with a=b in all namespaces"],
    ["put_token", "token ci: viewer (isolated=true)", "created|token ci|viewer (isolated=true)"],
    ["future_command", "settings", "future_command|settings"],
  ] as const) {
    const { objects, rest } = parseSubject({ command, subject });
    assert.equal([verbOf({ command, subject }), ...objects.map(({ kind, name }) => `${kind} ${name}`), rest].join("|"), wanted);
  }
});

void test("each object of a bulk change gets a row", () => {
  const split = (command: string, subject: string, filter = "") =>
    rowPerObject({ command, subject }, filter).map((row) => row.subject);
  assert.deepEqual(split("apply_file", "pool db, job a"), ["pool db", "job a"]);
  assert.deepEqual(split("queue_backfills", "job a, job b: heal", "job a"), ["job a: heal"]);
  assert.deepEqual(split("set_paused", "job a: pause, reason: x"), ["job a: pause, reason: x"]);
});
