import assert from "node:assert/strict";
import { test } from "node:test";
import { dayText, parseDays } from "./days";

void test("lines are read as they are written", () => {
  const lines = ["2030-10-03", "2030-10-01..2030-10-07 国庆节", "12-31..01-02 New Year", "02-29", "nonsense here"];
  assert.deepEqual(parseDays(` ${lines.join("\r\n\n")}\n`, []).map(dayText), lines);
  assert.deepEqual(parseDays("2030-10-01 .. 2030-10-02\tFair", []), [{ from: "2030-10-01", to: "2030-10-02", name: "Fair" }]);
});

void test("an unchanged line keeps the year in which its day begins", () => {
  const imported = { from: "2021-06-19", name: "Juneteenth", yearly: true };
  assert.equal(parseDays("2030-01-01\n06-19 Juneteenth", [imported])[1], imported);
});
