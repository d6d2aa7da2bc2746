// The timeline's preset periods, which are relative to the current time, and the choice of the default period.

import { useRef } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { RunRecordList, Timeline } from "../../api/schema";
import { url } from "../../urls";

/** How far each period reaches back, and how far ahead. */
export const presets = { "-2m": "30s", "-1h": "15m", "-24h": "6h", "-7d": "2d", "-30d": "7d", "-365d": "30d" };
export type Preset = keyof typeof presets;
export const usualPreset = "-24h";

const minutesOfDay = 24 * 60;

/** The shortest preset that covers the history, given the last day by minute. Undefined if there is no history. */
function coveringPreset({ rows: [all] }: Timeline, older: RunRecordList): Preset | undefined {
  if (older.items.length > 0 || older.incomplete || all?.kept_from) return usualPreset;
  const first = all?.bins?.all.findIndex((count) => count > 0) ?? -1;
  if (first < 0) return undefined;
  const minutes = minutesOfDay - first;
  return minutes <= 2 ? "-2m" : minutes <= 60 ? "-1h" : usualPreset;
}

/**
 * The preset for an address without a period, or undefined while it is being determined. A new cluster would show all its
 * runs in one spot of the usual day. The choice is kept once there is a history, so that the axis does not change later.
 */
export function useOpeningPreset(needed: boolean): Preset | undefined {
  const chosen = useRef<Preset>(undefined);
  const ask = (path: string, params: object) => (needed && !chosen.current ? url(path, { namespace: "*", ...params }) : null);
  const byMinute = { group: "all", bins: true, from: usualPreset, to: "+0s", px: minutesOfDay };
  const recent = useQuery<Timeline>(ask("/v1/timeline", byMinute), { on: ["run", "fire"] });
  const older = useQuery<RunRecordList>(ask("/v1/runs", { to: usualPreset, per_page: 1 }));
  if (recent.data && older.data) chosen.current ??= coveringPreset(recent.data, older.data);
  const answered = (recent.data && older.data) ?? recent.error ?? older.error;
  return chosen.current ?? (answered || !needed ? usualPreset : undefined);
}
