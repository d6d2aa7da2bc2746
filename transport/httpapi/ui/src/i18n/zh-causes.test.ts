import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cause } from "../api/schema";
import { describeCause } from "./zh-causes";
import { words } from "./zh-words";

const describe = (cause: Omit<Cause, "text">) => describeCause({ text: "English", ...cause }, (name) => words[name] ?? name);

test("a cause is described from its fields", () => {
  assert.equal(describe({ kind: "exit", task: "a", node: "n1", exit_code: 3 }), "任务 a 在节点 n1 上失败，退出码 3");
  assert.equal(describe({ kind: "pool", pool: "db", runs: ["A", "B"] }), "资源池 db 容量不足，被运行 A、B 占用（English）");
  const nodes = [
    { kind: "node_lost", reason: "unreachable", count: 7, names: ["n1", "n2"] },
    { kind: "constraint", reason: "no podman", count: 1, names: ["n3"] },
  ];
  assert.equal(
    describe({ kind: "node_lost", nodes }),
    "没有节点能接受任务。n1、n2 等 7 个节点：节点失联；n3：不满足约束（no podman）",
  );
});

test("causes of handlers name the app instead of the calling node", () => {
  assert.equal(
    describe({ kind: "exit", task: "a", node: "n1", app: "b", exit_code: 1 }),
    "任务 a 在应用 b 的执行器上失败（English）",
  );
  assert.match(describe({ kind: "no_executor", app: "b" }), /^应用 b 没有已注册的执行器/);
  assert.match(describe({ kind: "overlap", app: "b", runs: ["A"] }), /应用 b 的执行器.*：A$/);
});

test("missing fields and unknown kinds keep the English text", () => {
  assert.equal(describe({ kind: "exit", task: "a", exit_code: -1 }), "任务 a 失败（English）");
  assert.equal(describe({ kind: "waiting" }), "等待中（English）");
  assert.equal(describe({ kind: "future" }), "future（English）");
  for (const kind of Object.keys(words)) assert.doesNotMatch(describe({ kind }), /undefined|null|（）/);
});

test("deleted upstream jobs and unverified names need no English", () => {
  const text = "it runs after a job that has been deleted (a, b); apply that job again, or remove it from after";
  assert.equal(
    describeCause({ kind: "no_upstream", text, jobs: ["a", "b"] }, String),
    "上游作业 a、b 已删除；请重新应用该作业，或将其从 after 中移除",
  );
  assert.ok(describeCause({ kind: "no_upstream", text }, String).includes(text));
  assert.equal(describe({ kind: "cancelled", by: "ann (unverified)" }), "运行被取消（操作者 ann，未经验证）");
});
