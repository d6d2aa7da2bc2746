// Who is signed in, and which changes they may make. The server enforces the rights; this only explains them in advance.

import { signal } from "@preact/signals";
import { t } from "../i18n/i18n";
import { jobId, type JobId } from "../urls";
import type { Identity } from "./schema";

/** Undefined until the node has responded. Nothing is disabled meanwhile. */
export const identity = signal<Identity | undefined>(undefined);

/** The right that a change requires. `granted` is true if the caller may make this change regardless of its role. */
export type Right = { to: "administer" } | { to: "operate" | "apply" | "change secrets"; namespace?: string; granted?: boolean };

/**
 * Whether the caller may use only the routes for runners. With a namespace, this is also true for an isolated person who
 * may start jobs of that namespace but not read it.
 */
export function isRunner(namespace?: string): boolean {
  const me = identity.value;
  if (me?.role === "runner") return true;
  if (!me?.isolated || !me.jobs?.some((job) => job.namespace === namespace)) return false;
  return !me.namespaces?.some((own) => own === "*" || own === namespace);
}

/** Whether the caller's token or groups name a job as one that it may start. */
export const isOwnJob = (id: JobId): boolean => !!identity.value?.jobs?.some((job) => jobId(job) === id);

/** Why the caller lacks a right; empty if the caller has it. */
export function denial(right: Right): string {
  const me = identity.value;
  if (!me || me.role === "admin") return "";
  if (right.to === "administer") return t("Only an admin can do this.");
  if (right.granted) return "";
  if (right.to === "change secrets" && !(me.isolated && me.as?.length))
    return t("Only an admin, or an isolated operator who may apply jobs, can change secrets.");
  if (me.role !== "operator") return t("Only an operator or an admin can do this.");
  if (right.to === "apply" && !me.as?.length) return t("You can run jobs, but not change their definitions.");
  const { namespace } = right;
  if (namespace === undefined || me.namespaces?.some((own) => own === "*" || own === namespace)) return "";
  return t("You cannot make changes in the namespace {namespace}.", { namespace });
}

/** The namespace that a dialog proposes: the caller's first one, or `fallback` if the caller is not limited to some. */
export const ownNamespace = (fallback = "default") => identity.value?.namespaces?.find((own) => own !== "*") ?? fallback;

/** The namespace for a new job: the default one, unless the caller may only use others. */
export function homeNamespace(): string {
  const own = identity.value?.namespaces ?? [];
  return own.includes("*") || own.includes("default") ? "default" : (own[0] ?? "default");
}
