import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClusterEvent } from "../api/schema";
import { describeProblem } from "./problems-zh";

const describe = (event: object) => describeProblem({ text: "English", ...event } as ClusterEvent);

test("a problem names its subject unless the row already shows it", () => {
  assert.equal(describe({ problem: "no_secret", subject: "db" }), "所需的机密不存在或不可用：db");
  assert.equal(describe({ problem: "disk_full", subject: "n1", node: "n1" }), "磁盘空间不足");
  assert.equal(describe({ problem: "future", subject: "db" }), "English");
});
