import type { IconName } from "../components/Icon";
import type { Text } from "../i18n/i18n";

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
}

/** The entries of the navigation. */
export const sections: readonly Section[] = [
  { path: "/ui/", title: "Overview", icon: "overview", key: "o" },
  { path: "/ui/timeline", title: "Timeline", icon: "timeline", key: "t" },
  { path: "/ui/jobs", title: "Jobs", icon: "jobs", key: "j" },
  { path: "/ui/runs", title: "Runs", icon: "play", key: "r" },
  { path: "/ui/ledger", title: "Ledger", icon: "ledger", key: "l" },
  { path: "/ui/trends", title: "Trends", icon: "trends", key: "d" },
  { path: "/ui/nodes", title: "Nodes", icon: "nodes", key: "n", group: "Cluster" },
  { path: "/ui/executors", title: "Executors", icon: "plug", key: "w" },
  { path: "/ui/pools", title: "Pools", icon: "pools", key: "p" },
  { path: "/ui/autoscale", title: "Autoscaling", icon: "scale", key: "s" },
  { path: "/ui/events", title: "Events", icon: "events", key: "e" },
  { path: "/ui/audit", title: "Audit", icon: "audit", key: "u" },
  { path: "/ui/receivers", title: "Receivers", icon: "bell", key: "v", group: "Alerts" },
  { path: "/ui/silences", title: "Silences", icon: "mute", key: "i" },
  { path: "/ui/secrets", title: "Secrets", icon: "lock", key: "x", group: "Security" },
  { path: "/ui/tokens", title: "Tokens", icon: "key", key: "k", admin: true },
  { path: "/ui/apply", title: "Apply", icon: "edit", key: "a", group: "Tools" },
  { path: "/ui/cron", title: "Cron", icon: "clock", key: "c" },
];
