import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeFile, parseVariables } from "./input";

test("a file as people save it gives the same text, or none", () => {
  const text = 'job "é" {\n}\n';
  const utf16 = Buffer.from(`\uFEFF${text}`, "utf16le");
  for (const bytes of [
    Buffer.from(text),
    Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`),
    utf16,
    Buffer.from(utf16).swap16(),
  ]) {
    assert.equal(decodeFile(bytes), text);
  }
  for (const bytes of [Buffer.from(text, "latin1"), Buffer.from("job", "utf16le")]) assert.equal(decodeFile(bytes), undefined);
});

test("variables", () => {
  assert.deepEqual(parseVariables("a=1\r\n\n b = x=y\nc="), { values: { a: "1", b: "x=y", c: "" }, bad: 0 });
  assert.equal(parseVariables("a=1\noops\n=2").bad, 2);
});
