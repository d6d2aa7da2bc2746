// TestGeneratedClient compiles this program against the types that openapi-typescript generates from a node's OpenAPI
// description, and runs it against that node.

import createClient from "openapi-fetch";
import type { components, paths } from "./rota.js";

declare const process: { argv: string[] };
type Schemas = components["schemas"];

const client = createClient<paths>({ baseUrl: process.argv[2] });

function must<T>({ data, error }: { data?: T; error?: Schemas["Error"] }): T {
  if (data === undefined) throw new Error(JSON.stringify(error));
  return data;
}

const job = (name: string, labels: Record<string, string>): Schemas["JobSpec"] => ({
  name,
  labels,
  overlap: "queue",
  tasks: [{ name: "main", driver: "noop" }],
});

const jobs = [job("both", { team: "data", tier: "batch" }), job("team", { team: "data" }), job("tier", { tier: "batch" })];
const applied = must(await client.PUT("/v1/jobs", { body: { jobs } }));
console.log("created:", applied.items.filter((item) => item.created).length);

const listed = must(
  await client.GET("/v1/jobs", { params: { query: { label: ["team=data", "tier"], state: ["paused", "active"], sort: "name" } } }),
);
console.log("listed:", listed.items.map((item) => item.name).join());

const run = must(await client.POST("/v1/jobs/{name}/run", { params: { path: { name: "both" } } }));
console.log("started:", run.job, run.trigger);

const { error, response } = await client.GET("/v1/jobs/{name}", { params: { path: { name: "missing" } } });
console.log("error:", response.status, error?.error.code);

// This function is never called. The compiler must reject each of its statements.
export function mistakes() {
  // @ts-expect-error: not a state of a job
  void client.GET("/v1/jobs", { params: { query: { state: ["sleeping"] } } });
  // @ts-expect-error: expr is required
  void client.GET("/v1/cron", { params: { query: {} } });
  // @ts-expect-error: a job requires tasks
  void client.PUT("/v1/jobs", { body: { jobs: [{ name: "empty" }] } });
  // @ts-expect-error: not a driver
  void client.PUT("/v1/jobs", { body: { jobs: [{ name: "a", tasks: [{ name: "main", driver: "teleport" }] }] } });
  // @ts-expect-error: not an error code
  void (error?.error.code === "missing");
}
