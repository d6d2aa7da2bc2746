import assert from "node:assert/strict";
import { test } from "node:test";
import { LogBuffer } from "./buffer";

/** The answer for bytes `from` to `to` of an ASCII text. */
function part(text, from, to, stream = "stdout", time = "2026-01-01T00:00:00Z") {
  const lines = [...text.slice(from, to).matchAll(/[^\n]*\n|[^\n]+/g)].map((m) => ({
    stream,
    offset: from + m.index,
    time,
    text: m[0],
  }));
  return { lines, streams: [{ stream, offset: from, next: Math.min(to, text.length), first: 0, size: text.length }] };
}

const texts = (buffer) => buffer.rows.map(({ text }) => text);

test("wherever parts are cut, and from whichever end they are read, the lines are whole", () => {
  const text = "one\r\ntwo\n\n10%\r20%\rdone\nlast";
  for (let size = 1; size < text.length; size++) {
    const [down, up] = [new LogBuffer(), new LogBuffer()];
    for (let at = 0; at < text.length; at += size) down.append(part(text, at, at + size));
    up.reset(part(text, text.length - size, text.length));
    for (let at = text.length - size; at > 0; at -= size) up.prepend("stdout", [part(text, Math.max(at - size, 0), at)]);
    for (const buffer of [down, up]) assert.deepEqual(texts(buffer), ["one", "two", "", "10%", "20%", "done", "last"]);
  }
});

test("streams are merged by time", () => {
  const buffer = new LogBuffer();
  buffer.append(part("a\nc\n", 0, 2, "stdout", "2026-01-01T00:00:01Z"));
  buffer.append(part("a\nc\n", 2, 4, "stdout", "2026-01-01T00:00:03Z"));
  buffer.append(part("b\n", 0, 2, "stderr", "2026-01-01T00:00:02Z"));
  assert.deepEqual(texts(buffer), ["a", "b", "c"]);
});

test("lines of one stream do not stand beside later ones of the other while those between are missing", () => {
  const buffer = new LogBuffer();
  buffer.append(part("a\nb\nc\n", 4, 6, "stdout", "2026-01-01T00:00:03Z"));
  buffer.append(part("warning\n", 0, 8, "stderr", "2026-01-01T00:00:01Z"));
  assert.deepEqual([texts(buffer), buffer.endsFirst.above], [["c"], "stdout"]);
  buffer.prepend("stdout", [part("a\nb\nc\n", 0, 4, "stdout", "2026-01-01T00:00:02Z")]);
  assert.deepEqual(texts(buffer), ["warning", "a", "b", "c"]);

  buffer.reset(part("a\nb\nc\n", 0, 2, "stdout", "2026-01-01T00:00:01Z"));
  buffer.append(part("error\n", 0, 6, "stderr", "2026-01-01T00:00:03Z"));
  assert.deepEqual([texts(buffer), buffer.endsFirst.below], [["a"], "stdout"]);
});

test("what does not adjoin is not joined", () => {
  const buffer = new LogBuffer();
  buffer.append(part("aaaa\nbbbb\ncccc\n", 0, 2));
  buffer.append(part("aaaa\nbbbb\ncccc\n", 10, 15));
  assert.deepEqual(texts(buffer), ["cccc"]);
  buffer.prepend("stdout", [part("aaaa\nbbbb\ncccc\n", 0, 5)]);
  assert.deepEqual([texts(buffer), buffer.extent.before], [["cccc"], 0]);
});

test("a long log is held in part, and a long line in pieces", () => {
  for (const text of ["y\n".repeat(200_000), "y".repeat(4 << 20)]) {
    const buffer = new LogBuffer();
    for (let at = 0; at < text.length; at += 20_000) buffer.append(part(text, at, at + 20_000));
    assert.ok(buffer.rows.length <= 20_000 && buffer.rows.every((row) => row.text.length <= 1000));
    assert.ok(buffer.extent.before > text.length / 2 && buffer.extent.behind === 0);
  }
});

test("what a part has cut off a line is not shown as a line", () => {
  const text = "1001\n1002\n1003\n1004\n";
  const shown = (from, to, all = text) => {
    const buffer = new LogBuffer();
    buffer.reset(part(all, from, to));
    return texts(buffer);
  };
  assert.deepEqual(shown(3, 17), ["1002", "1003"]);
  assert.deepEqual(shown(0, 10), ["1001", "1002"]);
  assert.deepEqual(shown(0, 7, "1001\n10"), ["1001", "10"], "the program has printed no more");
  assert.deepEqual(shown(1, 3), ["00"], "there is nothing else to show");
  assert.deepEqual(shown(1, 12, "10%\r20%\nend\n"), ["0%", "20%", "end"], "a line of many rows may be all of the log");
});
