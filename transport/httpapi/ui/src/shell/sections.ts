import { identity } from "../api/identity";
import { rememberedNamespace } from "../api/inventory";
import type { IconName } from "../components/Icon";
import type { Text } from "../i18n/i18n";
import { address, replaceParams } from "../router";
import { url } from "../urls";

export interface Section {
  path: string;
  title: Text;
  icon: IconName;
  /** What to press after g. */
  key: string;
  /** The heading of the group that begins with it. */
  group?: Text;
  /** The navigation shows it only to admins. */
  admin?: boolean;
  /** The navigation shows it only to callers whose token or groups name jobs. */
  ownJobs?: boolean;
  /** The navigation hides it unless the inventory lists this feature. */
  feature?: string;
  /** The page has a namespace picker. */
  namespaced?: boolean;
}

/** The entries of the navigation. */
export const sections: readonly Section[] = [
  { path: "/ui/", title: "Overview", icon: "overview", key: "o", namespaced: true },
  { path: "/ui/failures", title: "Failures", icon: "alert", key: "f", namespaced: true },
  { path: "/ui/timeline", title: "Timeline", icon: "timeline", key: "t", namespaced: true },
  { path: "/ui/jobs", title: "Jobs", icon: "jobs", key: "j", namespaced: true },
  { path: "/ui/my-jobs", title: "My jobs", icon: "person", key: "m", ownJobs: true },
  { path: "/ui/runs", title: "Runs", icon: "play", key: "r", namespaced: true },
  { path: "/ui/ledger", title: "Ledger", icon: "ledger", key: "l", namespaced: true },
  { path: "/ui/trends", title: "Trends", icon: "trends", key: "d", namespaced: true },
  { path: "/ui/nodes", title: "Nodes", icon: "nodes", key: "n", group: "Cluster" },
  { path: "/ui/executors", title: "Executors", icon: "plug", key: "w", namespaced: true, feature: "executors" },
  { path: "/ui/pools", title: "Pools", icon: "pools", key: "p", feature: "pools" },
  { path: "/ui/calendars", title: "Calendars", icon: "calendar", key: "y", namespaced: true, feature: "calendars" },
  { path: "/ui/autoscale", title: "Autoscaling", icon: "scale", key: "s", feature: "autoscale" },
  { path: "/ui/events", title: "Events", icon: "events", key: "e" },
  { path: "/ui/audit", title: "Audit", icon: "audit", key: "u" },
  { path: "/ui/receivers", title: "Receivers", icon: "bell", key: "v", group: "Alerts", namespaced: true },
  { path: "/ui/silences", title: "Silences", icon: "mute", key: "i", namespaced: true, feature: "silences" },
  { path: "/ui/secrets", title: "Secrets", icon: "lock", key: "x", group: "Security", namespaced: true },
  { path: "/ui/tokens", title: "Tokens", icon: "key", key: "k", admin: true },
  { path: "/ui/apply", title: "Apply", icon: "edit", key: "a", group: "Tools" },
  { path: "/ui/cron", title: "Cron", icon: "clock", key: "c" },
];

/** Whether a section has anything for the caller. */
export const isOffered = ({ ownJobs }: Section): boolean => !ownJobs || !!identity.value?.jobs;

/** The address of a section, in the namespace that was picked last. All other links state their namespace themselves. */
export const linkOf = ({ path, namespaced }: Section) => url(path, { ns: namespaced && rememberedNamespace() });

/** Shows the namespace that was picked last, if the web UI was opened at a section without any parameters. */
export function restoreNamespace(): void {
  if (sections.some(({ path, namespaced }) => namespaced && path === address.value)) replaceParams({ ns: rememberedNamespace() });
}
