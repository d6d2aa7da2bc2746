// The data that a tab stores, such as drafts of job files, belongs to one user. It survives the end of a session, so
// that the user can sign in again and continue. Signing out, or signing in as another user, deletes it.

import { signal } from "@preact/signals";
import { clear, load, store } from "../stored";
import type { Identity } from "./schema";

/** Identifies the owner of the tab's data. It is undefined until the node has reported who is signed in. */
export const owner = signal<string | undefined>(undefined);

/** Makes a user the owner of the tab's data. It reports whether it has deleted the data of a previous owner. */
export function claimTab(me: Identity): boolean {
  const next = JSON.stringify([me.kind, me.name, load("localStorage", "signedOutAt")]);
  const changed = (owner.peek() ?? load("sessionStorage", "owner") ?? next) !== next;
  if (changed) clear("sessionStorage");
  store("sessionStorage", "owner", next);
  owner.value = next;
  return changed;
}
