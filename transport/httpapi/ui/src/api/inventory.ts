// The namespaces and the features that are in use, and the namespace that the person has picked last.

import { signal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { load, store } from "../stored";
import { useQuery } from "./query";
import type { Inventory } from "./schema";

/** Undefined until the node has responded. */
export const inventory = signal<Inventory | undefined>(undefined);

/** Keeps `inventory` up to date for as long as the calling component is shown. */
export function useInventoryUpdates(): void {
  const { data } = useQuery<Inventory>("/v1/inventory", { on: ["audit", "job", "pool"] });
  useLayoutEffect(() => {
    inventory.value = data;
  }, [data]);
}

const stored = load("localStorage", "namespace");
const picked = signal(typeof stored === "string" ? stored : "");

export function rememberNamespace(namespace: string): void {
  picked.value = namespace;
  store("localStorage", "namespace", namespace || undefined);
}

/** The namespace that was picked last. It is empty for all namespaces, and if that namespace is known to be gone. */
export function rememberedNamespace(): string {
  const known = inventory.value;
  return !known || known.more_namespaces || known.namespaces.includes(picked.value) ? picked.value : "";
}
