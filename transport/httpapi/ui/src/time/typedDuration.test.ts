import assert from "node:assert/strict";
import { test } from "node:test";
import { apiDuration } from "./typedDuration";

test("a typed duration may have Chinese units", () => {
  const typed = {
    "2h": "2h",
    "2小时": "2h",
    "2 个小时": "2h",
    "1小时30分钟": "1h30m",
    "３０ｍ": "30m",
    "1.5天": "1.5d",
    "2周": "2w",
  };
  for (const [text, duration] of Object.entries(typed)) assert.equal(apiDuration(text), duration);
});

test("other text is not a duration", () => {
  for (const text of ["2", "两小时", "2个月", "1 2h", "-1h", "小时", "soon"]) assert.equal(apiDuration(text), undefined);
});
