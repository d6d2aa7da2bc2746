import assert from "node:assert/strict";
import { test } from "node:test";
import { commonText } from "./common";

test("commonText leaves out what belongs to one line", () => {
  assert.equal(
    commonText(["[02:10:00] no file a-20270105.csv", "[02:20:00] no file a-20270105.csv"]),
    "[…] no file a-20270105.csv",
  );
  assert.equal(commonText(["refused", "refused"]), "refused");
  assert.equal(commonText([]), "");
});
