import type { Attempt, Run, Shard, Task } from "../../api/schema";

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
}

/** The same words as in `rota status`. */
function whyEnded({ outcome, signal, exit_code: code, error = "", note, late_result: late }: Attempt): string {
  const how = outcome === "failed" && !error ? (signal ? `killed by ${signal}` : `exit code ${code}`) : error;
  const later = late && !late.counted ? `its node reported later: ${late.outcome ?? ""}` : "";
  return [how, later, note].filter(Boolean).join("; ");
}

function triesOfShard(task: Task, shard: Shard): Try[] {
  const name = task.shards > 1 || shard.name ? `${task.name}/${shard.name ?? shard.shard}` : task.name;
  const attempts = [...(shard.past ?? []), ...(shard.attempt.node ? [shard.attempt] : [])];
  const tries = attempts.map((attempt): Try => {
    const why = attempt.outcome ? whyEnded(attempt) : shard.waiting;
    const key = `${task.name} ${shard.shard} ${attempt.number}`;
    return {
      key,
      name,
      task,
      shard,
      attempt,
      state: attempt.outcome ?? shard.state,
      why: why?.length ? why : (attempt.placed ?? ""),
    };
  });
  if (shard.state !== "pending" && shard.state !== "skipped" && tries.length > 0) return tries;
  return [
    ...tries,
    { key: `${task.name} ${shard.shard}`, name, task, shard, state: shard.state, why: shard.waiting ?? shard.reason ?? "" },
  ];
}

export function triesOf({ tasks = [] }: Run): Try[] {
  return tasks.flatMap((task) => {
    const leftOut = (task.left_out ?? []).map((node): Try => {
      const name = `${task.name}/${node}`;
      return {
        key: name,
        name,
        task,
        state: "skipped",
        why: "no shard: the node was unreachable or faulty when the task started",
      };
    });
    if (task.items?.length) return [...task.items.flatMap((shard) => triesOfShard(task, shard)), ...leftOut];
    return [{ key: task.name, name: task.name, task, state: task.state, why: task.reason ?? "" }];
  });
}

export const hasLog = ({ attempt }: Try) => !!attempt?.started_at;

/** The attempt that a person came for: the last of a shard that failed, or else one that runs, or else the latest. */
export function mostTelling(tries: Try[]): Try | undefined {
  const logged = tries.filter(hasLog);
  const failed = logged.find(({ shard }) => shard?.state === "failed")?.shard;
  return logged.findLast(({ shard }) => shard === failed) ?? logged.find(({ state }) => state === "running") ?? logged.at(-1);
}

/** The attempt that an address names. Without a shard it is the most telling of the task, without a number the latest. */
export function findTry(tries: Try[], task: string, shard = "", attempt = ""): Try | undefined {
  const fitting = tries.filter((one) => one.task.name === task && (shard === "" || one.shard?.shard === Number(shard)));
  if (attempt !== "") return fitting.find((one) => one.attempt?.number === Number(attempt));
  return (shard === "" ? mostTelling(fitting) : fitting.findLast(hasLog)) ?? fitting.at(-1);
}
