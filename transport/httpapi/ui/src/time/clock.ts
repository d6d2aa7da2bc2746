// Cluster time. The browser's clock may be wrong, and "now" has to stand where the scheduler has it.

import { signal } from "@preact/signals";
import { get } from "../api/client";
import { isRunner } from "../api/identity";
import type { Clock } from "../api/schema";

let offset = 0;

/** Milliseconds since 1970. */
export const clusterTime = () => Date.now() + offset;

/** Cluster time, once a second. */
export const now = signal(clusterTime());

async function synchronise(): Promise<void> {
  if (isRunner()) return;
  const asked = Date.now();
  const clock = await get<Clock>("/v1/clock").catch(() => undefined);
  if (!clock?.time) return;
  // The node read its clock between question and answer. An offset that fits both is kept.
  const time = Date.parse(clock.time);
  offset = Math.min(Math.max(offset, time - Date.now()), time - asked);
  now.value = clusterTime();
}

export function startClock(): void {
  void synchronise();
  setInterval(() => void synchronise(), 60_000);
  setInterval(() => (now.value = clusterTime()), 1000);
}
