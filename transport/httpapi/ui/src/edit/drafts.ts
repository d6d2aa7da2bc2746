// Keeps what a person has typed until it is saved or discarded.

import { session } from "../api/client";
import { owner } from "../api/owner";
import { load, store } from "../stored";

/** The drafts that are not in the tab's storage, because they have secrets or the storage has no room. */
const inMemory = new Map<string, unknown>();

addEventListener("beforeunload", (event) => {
  if (inMemory.size > 0 && !session.leaving) event.preventDefault();
});

const memoryKey = (name: string) => [owner.peek(), name].join();

export const loadDraft = (name: string) => inMemory.get(memoryKey(name)) ?? load("sessionStorage", name);

/** A draft without secrets survives a reload of the tab and the end of a session. `undefined` removes a draft. */
export function keepDraft(name: string, draft: unknown, hasSecrets = false): void {
  const stored = !hasSecrets && store("sessionStorage", name, draft);
  if (stored || draft === undefined) inMemory.delete(memoryKey(name));
  else inMemory.set(memoryKey(name), draft);
}
