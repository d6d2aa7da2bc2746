// Chinese sentences for the errors of the API. {1} is the first of an error's values, {subject} its subject, and {message}
// its English message, which is added if the sentence alone would not tell what to correct.

import type { ErrorBody } from "../api/schema";

const byCode: Record<ErrorBody["code"], string> = {
  bad_request: "请求有误（{message}）",
  invalid: "内容无效，请修改后重试（{message}）",
  not_found: "对象不存在（{message}）",
  unauthorized: "凭据缺失、已吊销或已过期；请重新登录",
  forbidden: "你无权执行此操作（{message}）",
  tls_required: "此请求需要 HTTPS 连接",
  method_not_allowed: "节点不支持此请求（{message}）",
  upgrading: "须先升级所有节点（{message}）",
  conflict: "当前状态不允许此操作（{message}）",
  overlap: "作业的重叠策略不允许再启动一次运行；请等待现有的运行结束，或取消它",
  quota_exceeded: "命名空间的配额已满（{message}）",
  ended: "运行已结束，无法再取消或修改",
  deleting: "作业正在删除；请等它的最后一次运行结束后再重新应用",
  too_large: "请求过大；请分批提交（{message}）",
  rate_limited: "请求过于频繁，未做任何修改；请稍后重试",
  internal: "节点内部出错；详情见它的日志",
  no_leader: "集群当前没有主节点，未做任何修改；请稍后重试",
  unreachable: "所需的节点无法访问；请稍后重试（{message}）",
  busy: "节点繁忙；请稍后重试",
  timeout: "操作超时，但仍可能生效；请先检查再重试（{message}）",
  unknown_fate: "主节点的响应丢失，修改可能已生效，也可能没有；请先检查再重试",
};

const byReason: Record<string, string> = {
  // Jobs and their params.
  no_job: "作业 {1} 不存在；请检查名称和命名空间",
  job_changed: "作业 {1} 已不是版本 {2}；请刷新后重试",
  job_in_shadow: "作业 {1} 处于影子模式；请先将它转为正式运行",
  key_reused: "该幂等键属于另一个不同的请求，因此没有启动运行",
  job_idle: "作业 {1} 已暂停或处于影子模式，只有操作员可以启动它；请联系作业的负责人",
  paused_by_file: "作业 {1} 已被其作业文件暂停，不能设置暂停时长；如需恢复，请删除 paused = true",
  binding_pause: "作业 {1} 处于强制暂停中；管理员可执行 rota resume {5} 结束该暂停",
  pause_duration: "暂停时长须在 1 秒到 {1} 天之间；留空则一直暂停",
  reason_too_long: "原因有 {1} 字节，最多允许 {2} 字节",
  not_one_line: "文本不能包含换行符或控制字符",
  invalid_name: "名称“{1}”无效：只能使用字母、数字、“.”、“_”和“-”，须以字母或数字开头，且不能过长",
  invalid_namespace: "命名空间的名称无效：只能使用字母、数字、“.”、“_”和“-”，须以字母或数字开头",
  no_version: "作业 {1} 的版本 {2} 不存在或已不再保留",
  versions_removed: "作业 {1} 已删除，其版本也已不再保留；请重新应用它的作业文件",
  restored_unpaused: "作业 {1} 已恢复，但可能未被重新暂停；请检查并暂停它（{message}）",
  unknown_param: "作业 {1} 没有参数 {2}",
  param_empty: "必须填写参数 {1}",
  param_pattern: "参数 {1} 的值不匹配模式 {2}",
  param_number: "参数 {1} 须为数字，例如 12 或 0.5",
  param_bool: "参数 {1} 须为 true 或 false",
  param_choice: "参数 {1} 须为以下值之一：{2}",
  param_too_short: "敏感参数 {1} 的值至少需要 {2} 字节，否则无法在输出中隐藏",
  param_sensitive: "参数 {1} 是敏感参数，不能用于回填；请逐个时间启动运行，或让作业读取机密",

  // Edits.
  no_object: "{1} 不存在，可能已被删除",
  object_exists: "名称 {1} 已被使用；请换一个名称",
  object_deleted: "{1} 在打开之后已被删除",
  object_changed: "{1} 在打开之后已被修改；请将更改应用到新版本",
  secrets_redirected: "只有管理员可以在更改 {1} 的同时保留已存的机密；请重新输入 {2}",

  // Runs.
  no_run: "运行 {1} 不存在或已不再保留",
  run_overlaps: "作业 {1} 的运行 {2} 尚未结束，重叠策略不允许再启动一次；请等待它结束，或取消它",
  queue_full: "作业 {1} 已有 {2} 次运行在排队，最多允许 {3} 次",
  waiting_quota: "命名空间 {1} 有 {2} 次运行在等待，配额 max_waiting 为 {3}；请等待，或取消一些运行",
  job_quota: "命名空间 {1} 将有 {2} 个作业，超过配额 max_jobs（{3}）；请删除一些作业，或请管理员提高配额",
  invalid_time: "无法识别该时间；请按 2026-03-01 或 2026-03-01 02:30 的格式填写",
  start_in_past: "启动时间须晚于当前时间；留空则立即启动",
  start_too_late: "运行最多可推迟 {1} 天",
  run_active: "运行 {1} 尚未结束，结束后才能重试",
  run_succeeded: "运行 {1} 已成功，无需重试",
  run_version_removed: "作业 {1} 已不再保留运行 {3} 所用的版本 {2}；请启动新的运行",
  run_repeated: "运行 {1} 的工作已由运行 {2} 重做；如需再做一次，请启动新的运行",
  run_archived: "运行 {1} 已归档，不能重试或修改；如需重做，请执行 {2}",
  run_of_deleted_job: "运行 {1} 已归档，其作业 {2} 已删除",
  needs_answer: "运行保留的结果可能已失效，因此未重试；请决定哪些工作可以再次运行",
  needs_again: "作业 {1} 未针对 {2} 启动，因为这可能重复已有的工作（{3}）",
  job_has_run: "作业 {1} 的另一次运行刚刚启动或结束；请重试",
  part_not_done: "作业 {1} 的其他任务尚未成功，不能只重跑一部分；请先补跑",
  part_needs_keep:
    "作业 {1} 的这一部分未启动：未包含的任务的结果可能已丢失或被替换；如果需要这些结果，请从任务 {3} 开始重跑（{2}）",
  part_lacks_input: "作业 {1} 的这一部分不能单独运行，它还需要任务 {2}；请从该任务开始重跑（{3}）",
  cannot_update: "运行 {1} 无法使用版本 {2} 继续（{3}）",
  cannot_mark_done: "运行 {2} 的任务 {1} 不能标记为已完成（{3}）",
  task_would_skip: "运行 {2} 的任务 {1} 将被跳过；请选择更靠前的任务（{3}）",
  earlier_task_active: "任务 {2} 之前的任务 {1} 正在重试；请等它结束后再重试",
  later_task_active: "任务 {2} 之后的任务 {1} 尚未结束；请等它结束后再重试",
  run_stopped: "运行 {1} 已被停止或尚未开始；请等它结束后整体重试",
  shard_not_failed: "任务 {2} 的分片 {1} 没有失败",
  no_failed_shard: "任务 {1} 没有失败的分片",
  no_approval: "运行 {2} 的任务 {1} 当前未在等待审批（{3}）",
  not_approver: "只有以下人员可以审批：{1}",
  own_approval: "你启动或重试过此运行，因此须由他人审批",
  anonymous_approval: "审批须有可验证的身份；请先登录",
  invalid_comment: "备注只能有一行，最多 {1} 字节",

  // Past times.
  empty_period: "开始时间须早于结束时间",
  future_period: "开始时间不能晚于当前时间",
  too_many_times: "该时段内的时间超过 {1} 个；请缩短时段",
  no_schedule: "作业 {1} 没有计划，因此没有可运行的时间",
  not_parallel: '作业 {2} 一次只能有一次运行；请将并发数留空，或设置 overlap = "allow"',
  invalid_parallel: "并发数须在 1 到 {3} 之间",
  partly_queued: "已有 {1} 个时间加入队列，其余的失败了（{message}）",

  // Silences and nodes.
  silence_duration: "静音时长须大于 0，且不超过 {2} 天",
  too_many_silences: "静音已达到 {1} 个的上限；请先结束一个",
  no_silence: "该静音不存在或已结束",
  invalid_label: "标签“{1}”无效；请写成 KEY=VALUE 或 KEY",
  no_node: "节点 {1} 不存在",
  node_left: "节点 {1} 已离开集群，无法更改其状态；请在该机器上启动 agent",
  drain_deadline: "期限不能超过 {1}",
  server_labels: "节点 {1} 是服务器，其标签来自配置；请修改配置并重新加载 agent",
  no_ready_node: "所选节点均无法运行命名空间 {1} 的命令",
  selected_node_unfit: "为运行 {2} 选择的节点 {1} 目前无法运行任务 {3}；请排除故障，或重新选择节点",

  // Tokens, secrets, receivers and executors.
  token_exists: "已有名为 {1} 的令牌；请先吊销它，或换一个名称",
  no_token: "令牌 {1} 不存在",
  token_lifetime: "有效期须大于 0；留空则永不过期",
  no_secret: "机密 {1} 不存在",
  secret_size: "机密 {1} 的值有 {2} 字节，须为 1 到 {3} 字节",
  no_key_file: "节点 {1} 没有密钥文件，无法加密机密；请先为集群启用安全模式",
  secret_used_by_app: "机密 {1} 是执行器应用 {2} 的令牌；请先修改该应用，或强制删除",
  secret_used_by_receiver: "机密 {1} 正被通知接收方 {2} 使用；请先修改它，或强制删除",
  secret_used_by_jobs: "机密 {1} 正被 {2} 使用；请先修改这些作业，或强制删除（它们的下次运行将失败）",
  no_receiver: "通知接收方 {1} 不存在",
  receiver_in_use: "通知接收方 {1} 正被 {2} 个作业使用；请先从这些作业中移除它",
  pool_named: "资源池 {1} 正被 {2} 个作业使用；请先修改或删除这些作业",
  pool_in_use: "资源池 {1} 仍被占用；请等使用它的尝试结束",
  calendar_in_use: "日历 {1} 正被作业 {2} 使用；请先修改或删除这些作业",
  app_in_use: "执行器应用 {1} 正被作业 {2} 调用；请先修改或删除这些作业",
  app_running: "运行 {1} 正在调用执行器应用 {2}；请等待它结束，或取消它",

  // Rights.
  other_site: "此修改来自其他站点（{1}）；如果该站点属于你，请将它加入 agent 配置的 origins",
  untrusted_host: "主机名 {1} 不受信任；请将它加入 agent 配置的 origins，或改用节点的地址",
  other_namespace: "你无权使用命名空间 {1}",
  cannot_apply: "你可以运行作业，但不能应用或删除作业",
  other_user: "你只能以用户 {1} 的身份运行命令",
  not_own_run: "你只能取消自己启动的运行",
  cannot_change_secrets: "只有管理员，或可应用作业的隔离操作员，才能修改机密",
  role_too_low: "你的角色无权执行此操作；请联系管理员",

  // Reasons that programs can rely on.
  missing_param: "必须填写参数 {subject}",
  unknown_field: "节点不认识字段 {subject}；请刷新页面，或升级节点",
  unknown_route: "节点不支持此请求；请刷新页面，或升级节点",
  secured: "集群已启用安全模式；请使用 HTTPS",
  archive_gap: "未找到该运行。此服务器在 {subject} 之前的归档不完整，其他服务器可能有它",
  no_cluster: "此节点尚未加入任何集群（{message}）",
};

/** The sentence for an error's reason, or else for its code. An error from a newer node may keep its English message. */
export function describeError({ code, reason = "", subject = "", values = [], message }: ErrorBody): string {
  const find = (sentences: Record<string, string>, key: string) => (Object.hasOwn(sentences, key) ? sentences[key] : undefined);
  const named: Record<string, string> = { subject, message };
  const sentence = find(byReason, reason) ?? find(byCode, code) ?? "{message}";
  return sentence.replace(/\{(\w+)\}/g, (_, name: string) => named[name] ?? values[Number(name) - 1] ?? "");
}
