import assert from "node:assert/strict";
import { test } from "node:test";
import { ticksOf } from "./ticks";
import { day, fromWall, hour, knownZone, offsetText, parseDuration, parseTime, utcText, wallText } from "./wallclock";

const berlin = "Europe/Berlin";

test("wall times around the changes of the clock", () => {
  for (const [wall, zone, want] of [
    ["2026-03-29T01:59:00Z", berlin, "2026-03-29T00:59:00Z"],
    ["2026-03-29T02:30:00Z", berlin, "2026-03-29T01:30:00Z"], // skipped
    ["2026-03-29T03:00:00Z", berlin, "2026-03-29T01:00:00Z"],
    ["2026-10-25T02:30:00Z", berlin, "2026-10-25T00:30:00Z"], // the first of two
    ["2026-10-25T03:00:00Z", berlin, "2026-10-25T02:00:00Z"],
    ["2026-01-01T00:00:00Z", "America/St_Johns", "2026-01-01T03:30:00Z"],
    ["2026-01-01T00:00:00Z", "Europe/London", "2026-01-01T00:00:00Z"],
  ]) {
    assert.equal(utcText(fromWall(Date.parse(wall), zone)), want, `${wall} ${zone}`);
  }
  assert.equal(offsetText(0, "America/St_Johns"), "-03:30");
  assert.equal(knownZone("Mars/Olympus"), "UTC");
});

test("durations and times of an address", () => {
  assert.deepEqual(["1m30s", "-24h", " 6h", "1.5s", "250ms", "2d"].map(parseDuration), [
    90_000,
    -day,
    6 * hour,
    1500,
    250,
    2 * day,
  ]);
  const now = Date.parse("2026-06-01T00:00:00Z");
  assert.deepEqual(
    ["now", "-1h", "2026-01-01T01:00:00+01:00"].map((text) => parseTime(text, now)),
    [now, now - hour, Date.UTC(2026, 0)],
  );
  for (const bad of [
    "",
    "-",
    "5",
    "h",
    "1x",
    "1h-",
    "yesterday",
    "9999-01-01T00:00:00Z",
    "99999999999d",
    "2026-13-01T00:00:00Z",
  ]) {
    assert.ok(Number.isNaN(parseTime(bad, now)), bad);
  }
});

test("an axis has the hour twice that the clock repeats, and not the one that it skips", () => {
  const labels = (from) =>
    ticksOf(Date.parse(from), Date.parse(from) + 3 * hour, berlin, 4).map(({ time }) => wallText(time, berlin).slice(11, 16));
  assert.deepEqual(labels("2026-10-24T23:00:00Z"), ["01:00", "02:00", "02:00", "03:00"]);
  assert.deepEqual(labels("2026-03-28T23:00:00Z"), ["00:00", "01:00", "03:00", "04:00"]);
});

test("every length from a second to 400 days has a few ticks", () => {
  const from = Date.parse("2026-03-01T00:00:07Z");
  for (let length = 1000; length <= 400 * day; length *= 1.3) {
    const { length: n } = ticksOf(from, from + length, berlin, 10);
    assert.ok(n >= 3 && n <= 12, `${n} ticks in ${length} ms`);
  }
});
