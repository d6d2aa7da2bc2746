import assert from "node:assert/strict";
import { test } from "node:test";
import { csvOf } from "./csv";

test("text stays text in a spreadsheet", () => {
  const row = ["plain", 'a "b", c', "x;=1", "two\nlines", "=1+1", " @cmd", "-1", -1, null, "账单"];
  assert.equal(csvOf([row]), `\uFEFFplain,"a ""b"", c","x;=1","two\nlines",'=1+1,' @cmd,'-1,-1,,账单\r\n`);
});
