// An application with an XXL-JOB executor. Usage: node app.mjs ADMIN_URL TOKEN
// It prints a line when it has started and when a handler starts, and keeps the handlers' logs in its working directory.
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import express from "express";
import { createXxlJobExecutor } from "xxl-job";

const [scheduleCenterUrl, accessToken] = process.argv.slice(2);

let endFirst;

const handlers = {
  // Runs until the file that its parameter names exists, or until it is killed.
  async wait(log, request, file) {
    log.info("waiting");
    while (!existsSync(file) && !request.isKill()) await sleep(20);
    log.info("released");
    return 42;
  },
  // Ignores a kill. The first call returns as soon as the second has begun, and before the second returns.
  async stubborn() {
    if (!endFirst) {
      await new Promise((resolve) => (endFirst = resolve));
      return "first";
    }
    endFirst();
    await sleep(0);
    return "second";
  },
  async echo(log, request, params) {
    log.info(`shard ${request.broadcastIndex} of ${request.broadcastTotal} got ${params}`);
  },
  async fail() {
    throw new Error("no funds");
  },
};

const jobHandlers = new Map(
  Object.entries(handlers).map(([name, handler]) => [
    name,
    (log, request, params) => {
      console.log(`started ${name} ${request.broadcastIndex}/${request.broadcastTotal} ${params}`);
      return handler(log, request, params);
    },
  ]),
);

const app = express().use(express.json());
const server = app.listen(0, "127.0.0.1", async () => {
  const baseUrl = `http://127.0.0.1:${server.address().port}`;
  const executor = createXxlJobExecutor({ app, baseUrl, scheduleCenterUrl, accessToken, jobHandlers, executorKey: "billing", logStorage: "local" });
  process.on("SIGTERM", () => executor.cancel().finally(() => process.exit()));
  await executor.initialization();
  console.log(`listening ${baseUrl}/job`);
});
