import assert from "node:assert/strict";
import { test } from "node:test";
import { jobApi, url } from "./urls";

test("a value cannot become a part of the address", () => {
  const value = "a&b=c#d?e+f %2F/,:账";
  assert.equal(new URL(url("/ui/jobs", { q: value }), "http://x").searchParams.get("q"), value);
  assert.equal(url("/p", { a: "", b: null, c: false, d: 0, e: ["1", "2"] }), "/p?d=0&e=1&e=2");
  assert.equal(jobApi("ns/../x?y", "/pause"), "/v1/jobs/..%2Fx%3Fy/pause?namespace=ns");
});
