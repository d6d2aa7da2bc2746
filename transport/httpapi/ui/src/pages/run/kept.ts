import { useRef } from "preact/hooks";
import { calledRunOf, hasLog, type Try } from "./attempts";

/** Whether a person may be reading a row's log. An attempt that has ended without output has nothing to read. */
function isReadable(one: Try): boolean {
  const { outcome, output_bytes: bytes, call } = one.attempt ?? {};
  return !!calledRunOf(one) || (hasLog(one) && (!outcome || outcome === "lost" || !!bytes || !!call));
}

/**
 * Returns the row whose log to show. That is `best` at first, and then the same row for as long as `scope` is the same,
 * so that a log is not replaced while it is being read.
 */
export function useKept(tries: Try[], best: Try | undefined, scope: string): Try | undefined {
  const last = useRef<{ scope: string; key?: string }>(undefined);
  const key = last.current?.scope === scope ? last.current.key : undefined;
  const kept = key === best?.key ? best : tries.find((one) => one.key === key);
  const shown = kept && isReadable(kept) ? kept : best;
  last.current = { scope, key: shown?.key };
  return shown;
}
