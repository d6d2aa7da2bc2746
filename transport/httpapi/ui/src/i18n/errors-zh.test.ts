import assert from "node:assert/strict";
import { test } from "node:test";
import type { ErrorBody } from "../api/schema";
import { describeError } from "./errors-zh";

const describe = (error: object) => describeError({ code: "conflict", message: "English", ...error } as ErrorBody);

test("an error is described from its reason and its values", () => {
  assert.equal(
    describe({ reason: "token_exists", values: ["{message}$&"] }),
    "已有名为 {message}$& 的令牌；请先吊销它，或换一个名称",
  );
  assert.equal(describe({ reason: "missing_param", subject: "day" }), "必须填写参数 day");
});

test("an unknown reason or code keeps the English message", () => {
  assert.equal(describe({ reason: "constructor" }), "当前状态不允许此操作（English）");
  assert.equal(describe({ code: "future" }), "English");
});
