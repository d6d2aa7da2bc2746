package translation

// chineseProblems continues chineseHealth with the advance warnings, the errors of agents and the waits of runs.
var chineseProblems = Locale{
	"warning: %s":        "提醒：%s",
	"%d problems; %s":    "%d 个问题；%s",
	"job %s":             "作业 %s",
	"job %s and %d more": "作业 %s 及另外 %d 个作业",
	"start the unreachable servers; if a server is permanently gone, run rota node remove NAME": "请启动无法访问的服务器；如果服务器已永久下线，请执行 rota node remove NAME",
	" to start task %s": "，任务 %s 仍未启动",

	// Pauses and schedules.
	"; the pause ends at %s":        "；暂停将于 %s 结束",
	"; reason: %s":                  "；原因：%s",
	"job %s was paused by %s at %s": "作业 %s 被 %s 于 %s 暂停",
	`run "rota resume %s"; if the pause is permanent, set paused = true in the job's file`:               "请执行 rota resume %s；如需长期暂停，请在作业文件中设置 paused = true",
	"%s will not be scheduled after %s":                                                                  "%s 在 %s 之后不再按计划运行",
	"to continue the schedule, change or remove its not_after; otherwise delete the job after that time": "如需继续，请修改或删除该计划的 not_after；否则请在该时间之后删除作业",
	"no job is paused by a user, and no schedule ends soon":                                              "没有被用户暂停的作业，也没有即将结束的计划",

	// The needs of jobs.
	"receiver %s": "通知接收方 %s",
	"declare a receiver in that namespace, or set all_namespaces = true in a receiver of the default namespace": "在该命名空间中声明一个通知接收方，或在 default 命名空间的通知接收方中设置 all_namespaces = true",
	`jobs are failing in a namespace that has no receiver; "rota health" names them`:                            `某个没有通知接收方的命名空间中有作业失败；"rota health" 会列出它们`,
	"namespace %s has no receiver for its failed or missed work: %s":                                            "命名空间 %s 没有通知接收方来接收失败或错过的工作：%s",
	"ask the owner of that job, or change the jobs that need it":                                                "请联系该作业的负责人，或修改依赖它的作业",
	"job %s does not run at present, but is needed by %s":                                                       "作业 %s 目前不运行，但%s需要它",
	"no job lacks a secret, a node, a pool or another job":                                                      "没有作业缺少机密、节点、资源池或其他作业",
	"executor app %s is not declared, but is needed by %s":                                                      "执行器应用 %s 未声明，但%s 需要它",
	"declare the app in a job file, and apply that file":                                                        "请在作业文件中声明该应用，然后应用该文件",
	"pool %s is too small for %s: its limit is %d, and a task takes up to %d":                                   "资源池 %s 无法容纳%s：上限为 %d，而单个任务最多占用 %d",
	"raise the pool's limit, or lower the task's weight in that pool":                                           "请提高资源池的上限，或降低任务在该资源池中的权重",
	"the quota of namespace %s is too small for %s: its max_weight is %d, and a task weighs up to %d":           "命名空间 %s 的配额无法容纳%s：max_weight 为 %d，而单个任务的权重最高为 %d",
	"%s cannot use job %s": "%s 无法使用作业 %s",
	`change the reference, or restore the other job with "rota rollback %s"`:                      "请修改引用，或执行 rota rollback %s 恢复被引用的作业",
	"no node in use meets the requirements of %s (%s); node %s meets them, but has the status %s": "使用中的节点都不满足%s 的要求（%s）；节点 %s 满足要求，但其状态为%s",
	`return that node to service; "rota nodes %s" shows why it is out of use`:                     "请恢复使用该节点；rota nodes %s 会显示其停用原因",
	"no node meets the requirements of %s (%s)":                                                   "没有节点满足%s 的要求（%s）",
	`add such a node, or change the requirements; "rota nodes" lists the nodes`:                   "请添加符合要求的节点，或修改要求；rota nodes 会列出所有节点",
	"secret %s does not exist, but is needed by %s":                                               "机密 %s 不存在，但%s 需要它",
	`store it with "rota secret put %s"`:                                                          "请执行 rota secret put %s 保存该机密",
	"job %s is in shadow mode, but is needed by %s":                                               "作业 %s 处于影子模式，但%s 需要它",
	`start running it with "rota shadow release %s"`:                                              "请执行 rota shadow release %s 使其正式运行",
	"%s cannot proceed, because %s":                                                               "%s 无法继续，因为%s",
	`run "rota resume %s", or pause the jobs that need it`:                                        "请执行 rota resume %s，或暂停需要它的作业",
	"%s will wait for a run of job %s that is not scheduled":                                      "%s 将等待作业 %s 的一次运行，但该运行不在计划中",
	"align the schedules of the jobs":                                                             "请对齐这些作业的计划",
	"job %s no longer has a schedule, but is needed by %s":                                        "作业 %s 已没有计划，但%s 需要它",
	"give that job a schedule again; if it is started by hand now, run it once":                   "请重新为该作业设置计划；如果已改为手动启动，请运行一次",
	"%s will never be due again, because its blackouts or its calendar skip all of its times":     "%s 不会再运行，因为禁止时段或日历跳过了它的所有计划时间",
	"correct the schedule; to disable the job, set paused = true instead":                         "请修正计划；如需停用作业，请改用 paused = true",

	// Certificates and tokens.
	"no certificate or token expires soon":          "没有即将过期的证书或令牌",
	"replace the certificate, and reload the agent": "请更换证书，然后重新加载 agent",
	"the certificate %s on %s":                      "证书 %s（节点 %s）",
	"%s is not valid before %s":                     "%s在 %s 之前无效",
	"%s expires at %s":                              "%s将于 %s 过期",
	"%s expired at %s":                              "%s已于 %s 过期",
	`give a new token to the program that uses it; if it is no longer needed, run "rota token revoke %s"`: "请为使用它的程序提供新令牌；如果不再需要，请执行 rota token revoke %s",
	"the token %s for calls of job %s":         "令牌 %s（用于调用作业 %s）",
	"the autoscaler's join token %s":           "加入令牌 %s（用于自动伸缩）",
	"the token %s, which was last used at %s,": "令牌 %s（最近使用于 %s）",

	// Agents and triggers.
	"the agent of node %s has crashed or been killed %d times since %s":                           "节点 %[1]s 的 agent 自 %[3]s 起已崩溃或被终止 %[2]d 次",
	`read the agent's log and the kernel's log on that machine; "rota events" lists the restarts`: "请查看该机器上的 agent 日志和内核日志；rota events 会列出各次重启",
	"no agent reports an error or keeps crashing":                                                 "没有 agent 报告错误或反复崩溃",
	"no schedule or trigger reports an error":                                                     "没有计划或触发器报告错误",
	"node %s: %s":             "节点 %s：%s",
	"job %s on %s":            "作业 %s，%s",
	"; this also fails on %s": "；%s 上也有此错误",
	"; the node has %d more errors of this kind": "；该节点还有 %d 个同类错误",

	// Runs.
	"a run of job %s started at %s, and has exceeded its expected_duration":             "作业 %s 的一次运行开始于 %s，已超过 expected_duration",
	"no run is slow, or waits for an approval, a poll or another job":                   "没有缓慢的运行，也没有运行在等待审批、轮询或其他作业",
	`see "rota why %s"; if the job needs this long, give it a longer expected_duration`: "请查看 rota why %s；如果作业确实需要这么久，请设置更长的 expected_duration",
	`run "rota approve %s %s" or "rota reject %[1]s %[2]s"`:                             "请执行 rota approve %s %s 或 rota reject %[1]s %[2]s",
	"task %s of job %s has been waiting for approval since %s":                          "作业 %[2]s 的任务 %[1]s 自 %[3]s 起一直在等待审批",
	"task %s of job %s has been waiting for a run of job %s since %s":                   "作业 %[2]s 的任务 %[1]s 自 %[4]s 起一直在等待作业 %[3]s 的运行",
	"task %s of job %s has been polling without success since %s":                       "作业 %[2]s 的任务 %[1]s 自 %[3]s 起轮询一直未成功",
	", and times out at %s":       "，将于 %s 超时",
	"; the last poll printed: %s": "；最近一次轮询的输出：%s",
	"task %s of job %s has been running since %s, and the job does not repeat until it ends": "作业 %[2]s 的任务 %[1]s 自 %[3]s 起一直在运行，在它结束之前作业不会重复运行",
	"task %s of job %s has been running since %s, although the job takes %s on average":      "作业 %[2]s 的任务 %[1]s 自 %[3]s 起一直在运行，而该作业平均只需 %[4]s",

	"task %s of job %s has failed, and the rest of the run continues":                     "作业 %[2]s 的任务 %[1]s 已失败，该运行的其余部分仍在继续",
	"%d of %d shards of task %s of job %s have failed, and the rest of the run continues": "作业 %[4]s 的任务 %[3]s 的 %[2]d 个分片中有 %[1]d 个已失败，该运行的其余部分仍在继续",
	"; a failure occurred on node %s":                                                     "；节点 %s 上发生了失败",
	`see "rota why %s"`:                                                                   "请查看 rota why %s",

	// Nodes that are out of service.
	"node %s has been out of service (%s) since %s":        "节点 %s 自 %[3]s 起一直停用（%[2]s）",
	", so per_node tasks omit it":                          "，因此 per_node 任务会略过它",
	", so per_node tasks omit it, such as those of job %s": "，因此 per_node 任务会略过它，例如作业 %s 的任务",
	`when the node is ready for work, run "rota node ready %s"; to keep it in reserve, run "rota node standby %[1]s"`: "节点可以工作后，请执行 rota node ready %s；如需留作备用，请执行 rota node standby %[1]s",

	// Nodes on which every job fails.
	"several jobs have failed on node %s, and nothing has succeeded there since %s, although other nodes work": "多个作业在节点 %s 上失败，且自 %s 起该节点上没有任何任务成功，而其他节点工作正常",
	"; the jobs include %s": "；这些作业包括 %s",
	`take the node out of service with "rota node drain %s", and check its machine, for example its mounts; "rota runs --node %[1]s" lists its runs`: "" +
		"请执行 rota node drain %s 停用该节点，并检查其机器，例如挂载点；rota runs --node %[1]s 可列出它的运行",
	"Node %s may be the cause: several jobs have failed there, and nothing has succeeded there since %s. To stop using it: rota node drain %[1]s": "" +
		"原因可能在节点 %s：多个作业在该节点上失败，且自 %s 起没有任何任务成功。停用该节点：rota node drain %[1]s",

	// Findings without a leader.
	"unknown while this node has no leader":                                "本节点没有主节点期间无法得知",
	" (according to the last state that this node received from a leader)": "（依据本节点最后从主节点收到的状态）",

	// Explanations of shards.
	"Task %s omits %s: %s":                             "任务 %s 略过了 %s：%s",
	"the node is out of service (%s)":                  "该节点已停用（%s）",
	"the node was not among the hosts of the approval": "该节点不在审批列出的主机之中",
	"nobody can approve task %s of job %s: no token or sign-in group that may decide matches %s": "无人能审批作业 %[2]s 的任务 %[1]s：没有可以做决定的令牌或登录组与 %[3]s 匹配",
	`create a token for an approver, or correct the job and run "rota cancel %s"`:                `为审批人创建令牌，或更正作业后运行 "rota cancel %s"`,
	"the node had a shard in an earlier run, but no longer matches: %s":                          "该节点在之前的运行中有分片，但现在不再符合要求：%s",
	"the node was out of service or did not match when the task began":                           "任务开始时该节点已停用或不符合要求",
	"the node was unavailable": "该节点当时不可用",
	"%s on %s":                 "节点 %[2]s 上的%[1]s",
	"The run continues, but %s has failed: %s":                "运行仍在继续，但%s 已失败：%s",
	"%d of the task's %d shards have failed":                  "该任务的 %[2]d 个分片中有 %[1]d 个已失败",
	"To retry the failed shards now: rota retry %s --task %s": "立即重试失败的分片：rota retry %s --task %s",

	// Explanations.
	"Trigger %s cannot start runs from unreachable nodes: %s": "触发器 %s 无法从失联的节点启动运行：%s",
	"Note: %s":      "提示：%s",
	"Warning: %s":   "提醒：%s",
	"Problem: %s":   "问题：%s",
	"To fix it: %s": "解决方法：%s",
}
