// Chinese sentences for causes, built from their kinds and fields. Any field may be absent, for example in a cause that an
// older version stored. Times and run IDs are written as the API has them; the caller formats them.

import type { Cause, NodeGroup } from "../api/schema";

/** Fills in a phrase, or returns "" if one of its values is absent. */
const opt = (parts: TemplateStringsArray, ...values: (string | null | undefined)[]) =>
  values.every(Boolean) ? String.raw(parts, ...values) : "";

const runs = (c: Cause) => c.runs?.join("、");
const by = (c: Cause) => opt`（操作者 ${c.by?.replace(/ \(unverified\)$/, "，未经验证")}）`;
const period = (c: Cause) => opt`（${c.from} 至 ${c.until}）`;
const task = (c: Cause) => opt`任务 ${c.task} ` + (opt`在应用 ${c.app} 的执行器上` || opt`在节点 ${c.node} 上`);
const app = (c: Cause) => "应用" + opt` ${c.app} `;
const node = (c: Cause) => "节点" + opt` ${c.node} `;
const holders = (c: Cause) => opt`，被运行 ${runs(c)} 占用`;

/** The English text, for a cause whose fields lack something that an operator needs to see at once. */
const detail = (c: Cause) => `（${c.text}）`;

const sentences: Record<string, (c: Cause) => string> = {
  overlap: (c) =>
    "与同一作业的另一次运行重叠" + opt`，应用 ${c.app} 的执行器一次只运行该任务的一次尝试` + (opt`：${runs(c)}` || detail(c)),
  queue_full: (c) => "排队的运行过多" + (opt`，正在等待运行 ${runs(c)}` || detail(c)),
  replaced: (c) => `被较晚的运行${opt` ${runs(c)} `}替换`,
  paused: (c) => `作业${opt`于 ${c.from} `}被暂停${by(c)}`,
  blackout: (c) => "处于禁止时段" + (period(c) || opt`，直到 ${c.until}`),
  calendar: (c) => "日历排除了这一天" + detail(c),
  shadow: () => "作业处于影子模式，不启动运行",
  changed: (c) => `作业${opt`于 ${c.from} `}应用了新版本${by(c)}`,
  restored: (c) => `集群${opt`于 ${c.until} `}从备份恢复，在此之前可能已运行`,
  no_leader: (c) => "集群没有主节点" + detail(c),
  behind: () => "主节点未能及时调度",
  clock_set: (c) => `集群时间被调整${period(c)}${by(c)}`,
  repeated: (c) => "集群时间被回拨，该时间再次出现" + by(c),
  constraint: (c) => "没有满足约束的节点" + detail(c),
  capacity: (c) => `${node(c)}容量不足${holders(c) || detail(c)}`,
  pool: (c) => `资源池${opt` ${c.pool} `}容量不足${holders(c)}${detail(c)}`,
  quota: (c) => "命名空间的配额不足" + holders(c) + detail(c),
  no_node: (c) => "没有可用节点" + detail(c),
  drained: (c) => `${node(c)}已停用${by(c)}`,
  clock_off: (c) => `${node(c)}的时钟有偏差${opt`（${c.offset}）`}`,
  disk_full: (c) => `${node(c)}在报告磁盘已满后失联`,
  // A task also ends with this kind if its node was drained, or if its process was lost too often.
  node_lost: (c) => (c.task ? `${task(c)}中断${detail(c)}` : `${node(c)}失联${c.node ? "" : detail(c)}`),
  node_faulty: (c) => `${node(c)}故障${detail(c)}`,
  quarantined: (c) => `${task(c)}被隔离${detail(c)}`,
  node_late: (c) => `${node(c)}未能及时启动运行`,
  no_app: (c) => `${app(c)}未声明；请管理员用 executor_app 块声明`,
  no_executor: (c) => `${app(c)}没有已注册的执行器；请检查应用是否在运行`,
  result_lost: (c) => `${task(c)}的结果丢失${detail(c)}`,
  skipped: (c) => `任务${opt` ${c.task} `}曾经失败，本应补跑，却被跳过`,
  unfollowed: (c) => `上游作业成功时${period(c)}，此作业已被删除，或上游作业未共享给此命名空间`,
  delayed: (c) => "运行已推迟" + opt`到 ${c.until}`,
  exit: (c) => `${task(c)}失败${!c.app && c.exit_code && c.exit_code > 0 ? `，退出码 ${c.exit_code}` : detail(c)}`,
  memory: (c) => task(c) + "因内存不足被终止",
  timeout: (c) => (task(c) || "运行") + "超时",
  start_failed: (c) => `${task(c)}启动失败${detail(c)}`,
  cancelled: (c) => "运行被取消" + (by(c) || detail(c)),
  condition: (c) => `${task(c)}的条件尚未求值或无法求值${detail(c)}`,
  // Only a task that is still waiting has the times of its wait.
  poll: (c) => task(c) + (opt`尚未就绪，下次轮询于 ${c.until}` || "在轮询结束时仍未就绪"),
  other_job: (c) => task(c) + ((c.from ?? c.until) ? "正在等待其他作业" : "未能等到其他作业成功") + detail(c),
  approval: (c) => task(c) + ((c.from ?? c.until) ? "正在等待审批" + opt`，将于 ${c.until} 超时` : "未通过审批" + detail(c)),
  stalled: (c) => `作业${opt`自 ${c.from} 起`}多次到期，但没有运行成功；如果确实需要这么久，请设置 expected_duration`,
  no_upstream: (c) =>
    `上游作业${opt` ${c.jobs?.join("、")} `}已删除；请重新应用该作业，或将其从 after 中移除${c.jobs ? "" : detail(c)}`,
};

/** The sentence for a cause. A kind without a sentence, such as one from a newer node, keeps its English text. */
export function describeCause(c: Cause, word: (name: string) => string): string {
  const group = ({ kind, reason, count, names = [] }: NodeGroup) => {
    const nodes = names.join("、") + (count > names.length ? ` 等 ${count} 个节点` : "");
    return `${nodes}：${word(kind)}${kind === "node_lost" ? "" : `（${reason}）`}`;
  };
  if (c.nodes?.length) return `没有节点能接受任务。${c.nodes.map(group).join("；")}${holders(c)}`;
  return (Object.hasOwn(sentences, c.kind) && sentences[c.kind]?.(c)) || word(c.kind) + detail(c);
}
