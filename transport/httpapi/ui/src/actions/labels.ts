import { ApiError } from "../api/client";
import { t } from "../i18n/i18n";

/** Returns labels as KEY=VALUE pairs. */
export const labelPairs = (labels: Record<string, string> = {}): string[] =>
  Object.entries(labels).map(([key, value]) => `${key}=${value}`);

/** Parses KEY=VALUE pairs. It throws if a pair has no key or no equals sign, or repeats a key. */
export function parseLabels(pairs: string[]): Record<string, string> {
  const labels = new Map<string, string>();
  for (const pair of pairs) {
    const [, key, value = ""] = /^([^=]+?)\s*=\s*(.*)$/.exec(pair) ?? [];
    if (!key || labels.has(key)) throw new ApiError(t("{label}: write key=value, and use each key only once.", { label: pair }));
    labels.set(key, value);
  }
  return Object.fromEntries(labels);
}
