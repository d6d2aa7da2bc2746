import type { Attempt, Cause, Run, Shard, Task } from "../../api/schema";
import { t, word } from "../../i18n/i18n";

/** A row of a run: an attempt, a shard that waits for its next one, or a task that has no shards yet. */
export interface Try {
  key: string;
  name: string;
  task: Task;
  shard?: Shard;
  attempt?: Attempt;
  state: string;
  /** Why it is there, waits or ended. */
  why: string;
  /** The cause that `why` describes, if the shard is waiting. */
  cause?: Cause;
  /** The present state of the row's shard, or of its task if it has no shard. All attempts of a shard have the same. */
  result: string;
  /** True for the one row that stands for its shard or task in the summary. */
  counts?: boolean;
}

/** The last line of error output, and the same words as in `rota status`. */
function whyEnded({
  outcome,
  signal,
  exit_code: code,
  error = "",
  error_line: errorLine,
  note,
  late_result: late,
  idle_timeout: idle,
}: Attempt): string {
  const silent = idle && t("stopped because it printed nothing for {duration} (idle_timeout)", { duration: idle });
  const exited = outcome === "failed" || outcome === "not_yet" || outcome === "skipped";
  const how =
    exited && !error ? (signal ? t("killed by {signal}", { signal }) : t("exit code {code}", { code: String(code) })) : error;
  const cause = errorLine && !how.includes(errorLine) ? `${errorLine} (${how || word(outcome ?? "")})` : how;
  const later = late && !late.counted ? t("its node reported later: {outcome}", { outcome: word(late.outcome ?? "") }) : "";
  return [silent, cause, later, note].filter(Boolean).join("; ");
}

/** An attempt is made when it is placed on a node, or begins to wait without one. */
const wasMade = (attempt: Attempt) => !!(attempt.node || attempt.started_at);

/** The rows of a shard, of which the last shows its present state. */
function triesOfShard(task: Task, shard: Shard): Try[] {
  const name = task.shards > 1 || shard.name ? `${task.name}/${shard.name ?? shard.shard}` : task.name;
  const state = shard.wait ? "waiting" : shard.state;
  const attempts = [...(shard.past ?? []), ...(wasMade(shard.attempt) ? [shard.attempt] : [])];
  const tries = attempts.map((attempt): Try => {
    const endedWait = !attempt.node && attempt.outcome === "succeeded";
    const why = endedWait ? shard.reason : attempt.outcome ? whyEnded(attempt) : shard.waiting;
    const key = `${task.name} ${shard.shard} ${attempt.number}`;
    return {
      key,
      name,
      task,
      shard,
      attempt,
      state: attempt.outcome ?? state,
      result: state,
      why: why?.length ? why : (attempt.placed ?? ""),
      cause: attempt.outcome ? undefined : shard.waiting_cause,
    };
  });
  const lastRowSaysIt = tries.at(-1)?.state === state;
  // A shard succeeds after a failed attempt if it is marked as done.
  const needsOwnRow = tries.length === 0 || ["pending", "skipped", "succeeded"].includes(shard.state);
  if (lastRowSaysIt || !needsOwnRow) return tries;
  const why = shard.waiting ?? shard.reason ?? "";
  return [
    ...tries,
    { key: `${task.name} ${shard.shard}`, name, task, shard, state, result: state, why, cause: shard.waiting_cause },
  ];
}

export function triesOf({ tasks = [] }: Run): Try[] {
  return tasks.flatMap((task) => {
    // A node that was left out after its shard had been created is shown by the row of that shard.
    const skipped = new Set(task.items?.filter(({ state }) => state === "skipped").map(({ name }) => name));
    const withoutShard = (task.left_out ?? []).filter((node) => !skipped.has(node));
    const leftOut = withoutShard.map((node): Try => {
      const name = `${task.name}/${node}`;
      return {
        key: name,
        name,
        task,
        state: "skipped",
        result: "skipped",
        counts: true,
        why: t("no shard: the node was unreachable, faulty or outdated when the task started"),
      };
    });
    const why = task.marked_done ? t("Marked as done") : task.omitted_as ? t("It is not part of this run.") : (task.reason ?? "");
    const state = task.omitted_as ? "omitted" : task.state;
    const whole: Try = { key: task.name, name: task.name, task, state, result: state, counts: true, why };
    if (!task.items?.length) return [whole];
    // The shards of a task that was skipped as a whole are from before a retry.
    const skippedSince = task.state === "skipped" && !task.skipped;
    // Shards that max_failures has kept from starting have no rows of their own.
    const unmade = task.state === "failed" ? task.shards - task.items.length : 0;
    const hosts = task.not_reached
      ? ` (${task.not_reached.slice(0, 20).join(", ")}${task.not_reached.length > 20 ? ", …" : ""})`
      : "";
    const rest: Try[] =
      unmade > 0 ? [{ ...whole, counts: false, why: t("Shards that were not started: {n}", { n: unmade }) + hosts }] : [];
    const ofShards = task.items.map((shard) => triesOfShard(task, shard));
    if (skippedSince || task.marked_done) {
      return [...[...ofShards.flat(), ...leftOut].map((one) => ({ ...one, result: task.state, counts: false })), whole];
    }
    const counted = ofShards.flatMap((tries) => tries.map((one) => (one === tries.at(-1) ? { ...one, counts: true } : one)));
    return [...counted, ...leftOut, ...rest];
  });
}

export const hasLog = ({ attempt }: Try) => !!(attempt?.started_at && attempt.node);

/** The ID of the run that a row's task or shard has called. */
export const calledRunOf = ({ task, shard }: Try): string | undefined => shard?.child_run_id ?? task.child_run_id;

/** The attempt that a person came for: the last of a shard that failed, or else one that runs, or else the latest. */
export function mostTelling(tries: Try[]): Try | undefined {
  const logged = tries.filter(hasLog);
  const failed = logged.find(({ shard, task }) => shard?.state === "failed" && !task.marked_done)?.shard;
  // A shard that has failed without a log, such as the call of another job, still shows why.
  const failure = logged.findLast(({ shard }) => shard === failed) ?? tries.find((one) => one.counts && one.result === "failed");
  return failure ?? logged.find(({ state }) => state === "running") ?? logged.at(-1) ?? tries.findLast(calledRunOf);
}

/** The attempt that an address names. Without a shard it is the most telling of the task, without a number the latest. */
export function findTry(tries: Try[], task: string, shard = "", attempt = ""): Try | undefined {
  const fitting = tries.filter((one) => one.task.name === task && (shard === "" || one.shard?.shard === Number(shard)));
  if (attempt !== "") return fitting.find((one) => one.attempt?.number === Number(attempt));
  return (shard === "" ? mostTelling(fitting) : fitting.findLast(hasLog)) ?? fitting.at(-1);
}
