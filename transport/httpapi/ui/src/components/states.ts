// How states look. Each has a shape as well as a colour.

import type { IconName } from "./Icon";

export type Tone = "good" | "bad" | "warn" | "busy" | "idle";

const looks: [Tone, IconName, string][] = [
  ["good", "check", "succeeded ok ready done delivered healed covered create valid node_joined node_back problem_ended"],
  ["good", "play", "active"],
  [
    "bad",
    "cross",
    "failed failing timeout start_failed killed lost down faulty missing dropped no_leader left_out node_lost agent_crashed",
  ],
  ["bad", "dash", "upstream_failed"],
  ["bad", "diamond", "missed"],
  ["warn", "skip", "skipped overlap blackout superseded restored"],
  ["warn", "diamond", "will_skip"],
  ["warn", "alert", "degraded suspect deleting partial problem_started"],
  ["warn", "clock", "late waits slow replaces"],
  ["warn", "pause", "paused draining maintenance withheld"],
  ["warn", "edit", "update"],
  ["busy", "play", "running in_progress"],
  ["busy", "ring", "committed armed started"],
  ["busy", "info", "info warning"],
  ["busy", "info", "leader_elected leader_transferred agent_restarted version_changed format_raised clock_set backup_restored"],
  ["idle", "play", "ran"],
  ["idle", "skip", "skipped_as_planned shadow calendar"],
  ["idle", "clock", "not_yet delayed queued"],
  ["idle", "dash", "omitted cancelled not_started left standby none deleted silenced revoked expired node_stopped node_left"],
];

const byState = new Map(looks.flatMap(([tone, icon, states]) => states.split(" ").map((state) => [state, { tone, icon }])));

/** What is not listed has not happened yet. */
export const lookOf = (state: string): { tone: Tone; icon: IconName } => byState.get(state) ?? { tone: "idle", icon: "ring" };

/** The state of a run as people see it: an idle run has succeeded, but is shown as skipped. */
export const shownState = (run: { state: string; idle?: boolean }) => (run.idle ? "skipped" : run.state);

/** Whether a reason or cause skips times that were never to run, or had nothing to do. These are no trouble. */
export const isPlanned = (reason?: string) => reason === "shadow" || reason === "calendar" || reason === "no_work";

/** The one word for a due time: a skip stands out as "missed" if nothing meant it to be skipped. */
export const outcomeOf = (state: string, reason?: string) =>
  state !== "skipped" ? state || "undecided" : reason === "missed" ? "missed" : isPlanned(reason) ? "skipped_as_planned" : state;
