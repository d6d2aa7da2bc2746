/** States in the order in which they need attention. */
const gravest = ["failed", "running", "cancelled", "upstream_failed", "pending", "waiting", "succeeded", "skipped", "omitted"];

/** A lower number needs more attention. Unlisted states, such as those of a shard that is starting, rank with "running". */
export function gravityOf(state = "skipped"): number {
  return gravest.indexOf(gravest.includes(state) ? state : "running");
}
