package translation

// chineseHealth has the Simplified Chinese translation of every message of the health checks.
var chineseHealth = Locale{
	// Summary.
	"%s is the leader": "主节点是 %s",
	"; ":               "；",
	"; also: ":         "；其他问题：",
	", ":               "，",

	// Nodes that tasks wait for.
	"node %s is unreachable, and job %s is waiting for it with no time limit":    "节点 %s 无法访问，作业 %s 正在无限期等待该节点",
	" (%d jobs in total; see rota nodes %s)":                                     "（共 %d 个作业，详见 rota nodes %s）",
	"%d nodes are unhealthy; %s":                                                 "%d 个节点异常；%s",
	"bring the node back; if its machine is off, run: rota node confirm-dead %s": "请恢复该节点；如果机器已关机，请执行 rota node confirm-dead %s",

	"; its running work will be replaced by %s; if its machine is off, skip the wait with: rota node confirm-dead %s": "" +
		"；其上运行的任务最迟将于 %s 重新安排；如果机器已关机，可执行 rota node confirm-dead %s 跳过等待",
	"; their running work will be replaced by %s; for each machine that is off, skip the wait with: rota node confirm-dead NODE": "" +
		"；其上运行的任务最迟将于 %s 重新安排；对每台已关机的机器，可执行 rota node confirm-dead NODE 跳过等待",

	// Copies of output.
	"job output is being copied":                       "作业输出正在正常复制",
	"%d nodes have problems with copies of output; %s": "%d 个节点的输出副本有问题；%s",
	"jobs are not affected, and copying is retried; check the servers' disks and their copies_max_size, copies_rate and output_store settings": "" +
		"作业不受影响，复制会自动重试；请检查服务器的磁盘及其 copies_max_size、copies_rate 和 output_store 设置",
	"server %s cannot use the output store, and keeps its copies on its own disk: %s":                           "服务器 %s 无法使用输出存储，副本保留在本机磁盘上：%s",
	"the output store is slow: server %s has been uploading for %s":                                             "输出存储缓慢：服务器 %s 已持续上传 %s",
	"node %s has been unable to copy output for %s (attempts waiting: %d): %s":                                  "节点 %s 已有 %s无法复制输出（%d 次尝试在等待）：%s",
	"the copies of node %s are %s behind (attempts waiting: %d): its jobs print faster than the servers accept": "节点 %s 的副本落后 %s（%d 次尝试在等待）：作业的输出速度超过了服务器的接收速度",
	"some output of node %s was not copied in the last hour, because it is larger than half of a server's copies_max_size": "" +
		"过去一小时内，节点 %s 的部分输出未被复制，因为其大小超过了服务器 copies_max_size 的一半",

	// Incremental loads.
	"job %s has more than %d combinations of a task and params, so run.task_last_success is empty for the oldest ones": "作业 %s 的任务与参数组合超过 %d 个，因此最早的组合的 run.task_last_success 为空",
	"remove the params that differ in every run, or divide the work among several jobs":                                "请删除每次运行都不同的参数，或将工作拆分到多个作业",

	// Pauses, quotas and calendars.
	"jobs are paused: %s ran rota pause %s, %s ago": "作业已暂停：%[1]s 在 %[3]s前执行了 rota pause %[2]s",
	"an operator":                                                   "某位操作员",
	"; the pause is binding":                                        "；此暂停为强制暂停",
	", and its resume has not finished":                             "，其恢复操作尚未完成",
	"no bulk pause is active":                                       "没有生效中的批量暂停",
	"%d bulk pauses are active; %s":                                 "%d 个批量暂停正在生效；%s",
	"to end a bulk pause, run rota resume with the same flags":      "要结束批量暂停，请使用相同的参数执行 rota resume",
	"namespace %s has reached its quota: %s":                        "命名空间 %s 已达到配额：%s",
	"no quota is full":                                              "没有已满的配额",
	"%d quotas are full; %s":                                        "%d 个配额已满；%s",
	"see rota quotas; an admin raises a limit with rota quotas set": "详见 rota quotas；管理员可用 rota quotas set 提高上限",
	"%s %d of %d":                                                   "%s %d/%d",
	"weight":                                                        "权重",
	"jobs":                                                          "作业",
	"waiting runs":                                                  "等待中的运行",
	"calendar %s lacks upcoming dates":                              "日历 %s 缺少即将用到的日期",
	"no calendar ends soon":                                         "没有即将到期的日历",
	"%d calendars end soon; %s":                                     "%d 个日历即将到期；%s",
	"add the missing days to the calendar's file and apply it": "请将缺少的日期加入日历文件，然后应用该文件",

	// Jobs and runs.
	" (silenced until %s)":                                "（已静音至 %s）",
	"no job is failing":                                   "没有失败的作业",
	"%d jobs are failing; %s":                             "%d 个作业失败；%s",
	"see rota why JOB and rota logs JOB":                  "详见 rota why JOB 和 rota logs JOB",
	"job %s is stalled":                                   "作业 %s 已停滞",
	"job %s failed":                                       "作业 %s 失败",
	" %d times in a row":                                  "（连续 %d 次）",
	", %s ago":                                            "，发生在 %s前",
	", in a run for %s":                                   "，该运行对应的时间为 %s",
	"%d jobs have missed a scheduled time; %s":            "%d 个作业错过了计划时间；%s",
	"job %s missed %s":                                    "作业 %s 错过了 %s",
	"a run of job %s has been waiting for %s":             "作业 %s 的一次运行已等待 %s",
	"no run has been waiting longer than %s":              "没有等待超过 %s的运行",
	"%d runs are overdue; %s":                             "%d 次运行等待过久；%s",
	"see rota top and rota why JOB":                       "详见 rota top 和 rota why JOB",
	"%d runs or backfill queues are blocked; %s":          "%d 个运行或回填队列受阻；%s",
	"the backfill queue of job %s is blocked, because %s": "作业 %s 的回填队列受阻：%s",

	// Nodes.
	"; %s: %s":      "；%s：%s",
	"; workers: %s": "；工作节点：%s",
	"%d ready%s":    "%d 个就绪%s",
	"run rota doctor on the node's machine; if the machine is permanently gone, run rota node remove NAME": "请在该节点的机器上执行 rota doctor；如果机器已永久下线，请执行 rota node remove NAME",
	"list them with rota nodes --attention; ":                                                              "可用 rota nodes --attention 列出这些节点；",
	"run rota nodes to see the status of each node and who set it":                                         "执行 rota nodes 可查看各节点的状态及其设置者",
	"no node is ready for work":                                                                            "没有可接受任务的就绪节点",
	"draining":                                                                                             "排空中",
	"maintenance":                                                                                          "维护中",
	"standby":                                                                                              "待命",
	"faulty":                                                                                               "故障",
	"%d ready":                                                                                             "%d 个就绪",
	"%d unreachable":                                                                                       "%d 个无法访问",
	"%d faulty":                                                                                            "%d 个故障",
	"%d out of use":                                                                                        "%d 个已停用",
	"%d left":                                                                                              "%d 个已离开",
	", last heartbeat %s ago":                                                                              "，最近一次心跳在 %s前",
	"node %s is down":                                                                                      "节点 %s 已宕机",
	"node %s is unreachable":                                                                               "节点 %s 无法访问",
	"the name of node %s is also used at %s":                                                               "节点 %s 的名称同时被 %s 使用",

	// Starts and replicas.
	"no node is known to have trouble starting processes": "未发现无法启动进程的节点",
	"; quarantined tasks: %d (see rota nodes)":            "；被隔离的任务：%d 个（详见 rota nodes）",
	"%d nodes cannot start work; %s":                      "%d 个节点无法启动任务；%s",
	"see rota nodes NAME for the error and fix the machine; the node returns to service after a successful probe": "请用 rota nodes NAME 查看错误并修复机器；探测成功后节点会自动恢复服务",
	"node %s is faulty: %s": "节点 %s 故障：%s",
	"processes fail to start on node %s, which now gets only work that no other node can run: %s": "节点 %s 无法启动进程，现在只接受其他节点都无法运行的任务：%s",
	"no replica is known to differ":                         "未发现状态不一致的副本",
	"%d nodes report a difference; %s":                      "%d 个节点报告状态不一致；%s",
	"see that node's log for instructions":                  "处理方法见该节点的日志",
	"the state of node %s differs from that of other nodes": "节点 %s 的状态与其他节点不一致",

	// Clocks.
	"the other clocks": "其他时钟",
	"cluster time":     "集群时间",
	"cluster time, which schedules follow, is %s the clocks of most nodes": "调度所依据的集群时间比多数节点的时钟%s",
	"see rota clock, and correct the time with rota clock set":             "请查看 rota clock，并用 rota clock set 校正时间",

	"job %s will not run before %s, because its times were spent while cluster time was ahead": "作业 %s 在 %s 之前不会运行，因为其计划时间已在集群时间超前期间被消耗",
	"%d jobs have spent times; %s": "%d 个作业的计划时间已被消耗；%s",
	"if rota clock shows the correct time, use rota clock release to let these times run": "如果 rota clock 显示的时间正确，请用 rota clock release 让这些计划时间运行",

	"within %dms of each other":                              "各时钟相差不超过 %d毫秒",
	"; time zone rules differ (%s)":                          "；时区规则的版本不一致（%s）",
	"install the same release of tzdata on all nodes":        "请在所有节点上安装同一版本的 tzdata",
	"%d clocks are out of sync; %s":                          "%d 个时钟不同步；%s",
	"check time synchronization (NTP) on the node's machine": "请检查该节点所在机器的时间同步（NTP）",
	"the clock of node %s is %s %s":                          "节点 %[1]s 的时钟比%[3]s%[2]s",
	"%s ahead of":                                            "快 %s",
	"%s behind":                                              "慢 %s",

	// Disks and backups.
	"no disk is nearly full":       "没有即将写满的磁盘",
	"%d disks are nearly full; %s": "%d 个磁盘即将写满；%s",
	"free up space on the file system of the node's data directory; the node stops when it is full": "请清理该节点数据目录所在的文件系统；磁盘写满后节点会停止",
	"%d of %d MiB":    "%d MiB（共 %d MiB）",
	"%d of %d inodes": "%d 个 inode（共 %d 个）",
	"the disk of node %s is nearly full: %s free":                                    "节点 %s 的磁盘即将写满：剩余 %s",
	"; job output is not being stored":                                               "；作业输出已停止保存",
	"%d nodes cannot write backups; %s":                                              "%d 个节点无法写入备份；%s",
	"check the directory in the node's backup block; the node retries automatically": "请检查该节点 backup 配置块中的目录；节点会自动重试",
	"the latest backup on node %s failed: %s":                                        "节点 %s 最近一次备份失败：%s",
	"no node reports that automatic backups are configured":                          "没有节点报告已配置自动备份",
	"the newest backup is %s old, on node %s":                                        "最新备份生成于 %s前，位于节点 %s",
	"node %s is writing its first backup":                                            "节点 %s 正在写入首个备份",

	// Leader, quorum and outages.
	"%d of %d voters reachable, %d needed, %d more can fail":                                      "%[2]d 个投票者中有 %[1]d 个可访问，至少需要 %[3]d 个，还可容忍 %[4]d 个故障",
	"try again in a moment, or query another node with --addr":                                    "请稍后重试，或用 --addr 查询其他节点",
	"node %s has not caught up with leader %s since it started, so the other checks were skipped": "节点 %s 启动后尚未追上主节点 %s，因此跳过了其他检查",
	"node %s is not receiving node status from leader %s":                                         "节点 %s 未收到主节点 %s 发来的节点状态",
	"node %s has not joined a cluster yet: %s":                                                    "节点 %s 尚未加入集群：%s",
	": ":                                    "：",
	"run rota doctor on the node's machine": "请在该节点的机器上执行 rota doctor",
	"quorum lost, no leader for at least %s: node %s reaches %d of %d voters, %d needed; unreachable: %s":   "已失去法定人数，至少 %[1]s没有主节点：节点 %[2]s 只能访问 %[4]d 个投票者中的 %[3]d 个，至少需要 %[5]d 个；无法访问：%[6]s",
	"start the unreachable nodes or fix the network; if they are permanently gone, see rota recover --help": "请启动无法访问的节点或修复网络；如果这些节点已永久下线，请查看 rota recover --help",
	"no leader for %s, although node %s reaches %d of %d voters":                                            "已有 %[1]s没有主节点，但节点 %[2]s 可以访问 %[4]d 个投票者中的 %[3]d 个",
	"an election takes a few seconds; if this persists, run rota doctor on the nodes":                       "选举需要几秒钟；如果问题持续，请在各节点上执行 rota doctor",
	"; unreachable: %s":                                    "；无法访问：%s",
	"no outage is recorded":                                "没有无主时段的记录",
	"at most %s; nodes were down":                          "至多 %s；期间有节点宕机",
	"%s ago: the cluster had no leader from %s to %s (%s)": "%s前：集群从 %s 到 %s 没有主节点（%s）",

	// Raft.
	"no disk is known to be slow":       "未发现缓慢的磁盘",
	"writes to the log take at most %s": "写入日志最多耗时 %s",
	"move the node's data_dir to a local SSD, or stop other programs that write to that disk": "请将该节点的 data_dir 移到本地 SSD，或停止其他写入该磁盘的程序",
	"%d disks are slow; %s": "%d 个磁盘缓慢；%s",
	"the disk of node %s is slow: a write to the log takes %s, so jobs may start late":              "节点 %s 的磁盘缓慢：写入一次日志耗时 %s，作业可能延迟启动",
	"no leader was lost in the last 10 minutes":                                                     "过去 10 分钟内未失去主节点",
	"leaders lost in the last 10 minutes: %d, most recently %s ago":                                 "过去 10 分钟内失去主节点 %d 次，最近一次在 %s前",
	"repeated elections: the leader was lost %d times in the last 10 minutes, most recently %s ago": "反复选举：过去 10 分钟内失去主节点 %d 次，最近一次在 %s前",
	"look for restarts, overloaded machines and packet loss between the voters; to tolerate longer pauses: rota settings raft-timeout 2s": "" +
		"请排查节点重启、机器过载以及投票者之间的丢包；要容忍更长的停顿，请执行 rota settings raft-timeout 2s",
	"; round trips between voters take up to %s":                        "；投票者之间的往返时间最长为 %s",
	"; their writes to the log take up to %s":                           "；投票者写入日志最长耗时 %s",
	"to follow the measurements again: rota settings raft-timeout auto": "要恢复按测量值自动调整，请执行 rota settings raft-timeout auto",
	"; the measurements call for %s":                                    "；按测量值应为 %s",
	"automatic":                                                         "自动",
	"set by an operator":                                                "由操作员设置",
	"heartbeat timeout %s, election timeout %s (%s)":                    "心跳超时 %s，选举超时 %s（%s）",

	// Receivers.
	"notifications of job %s to %s %s are failing: %s":                             "作业 %s 发往 %s %s 的通知持续失败：%s",
	"no receiver is failing":                                                       "没有发送失败的接收方",
	"%d receivers are failing; %s":                                                 "%d 个接收方发送失败；%s",
	"see rota notifications and rota receivers":                                    "详见 rota notifications 和 rota receivers",
	"a notification of job %s to %s %s could not be delivered and was dropped: %s": "作业 %s 发往 %s %s 的一条通知无法送达，已被丢弃：%s",
	"the heartbeat is withheld: %s":                                                "心跳已暂停发送：%s",
	"receiver %s (%s, %s) is failing: %s":                                          "接收方 %s（%s，%s）发送失败：%s",

	// Executors.
	"app %s has no registered executor":                     "应用 %s 没有已注册的执行器",
	", because the secret %s with its token does not exist": "，因为存放其令牌的密钥 %s 不存在",
	"; job %s is waiting for one":                           "；作业 %s 正在等待执行器",
	"every app has an executor (apps: %d, executors: %d)":   "每个应用都有执行器（应用：%d，执行器：%d）",
	"%d apps have no executor; %s":                          "%d 个应用没有执行器；%s",
	"see rota executors":                                    "详见 rota executors",

	// Regions.
	"no region":                  "无区域",
	"the nodes without a region": "未设置区域的节点",
	"region %s":                  "区域 %s",
	" (voters: %s)":              "（投票者：%s）",
	"the quorum survives the loss of any one region":                                              "失去任意一个区域后仍能保持法定人数",
	"add a node in a third region; with two regions, one of them is always needed for the quorum": "请在第三个区域添加节点；只有两个区域时，法定人数总会依赖其中一个区域",
	"the leader reassigns votes automatically once all voters, and a node in each of three regions, have been healthy for 30s": "" +
		"当所有投票者以及三个区域中各一个节点持续正常 30秒后，主节点会自动重新分配投票权",
	"warning: losing %s would lose the quorum": "警告：一旦失去%s，将无法达到法定人数",
	" or ": " 或",
	"the leader is in the preferred region %s":                                    "主节点位于首选区域 %s",
	"the leader is outside the preferred region %s":                               "主节点不在首选区域 %s",
	", which has no nodes":                                                        "，该区域没有节点",
	"add a node there, or choose another region with rota settings leader-region": "请在该区域添加节点，或用 rota settings leader-region 选择其他区域",
	", where no node is ready":                                                    "，该区域没有就绪的节点",
	"rota nodes shows the status of the nodes in %s":                              "执行 rota nodes 可查看 %s 中各节点的状态",
	"the previous handover":                                                       "上一次移交",
	"rota leader transfer":                                                        "手动移交（rota leader transfer）",
	"%s; handovers are paused for another %s because of %s":                       "%[1]s；由于%[3]s，自动移交还将暂停 %[2]s",
	"to move the leadership now, run rota leader transfer":                        "要立即转移主节点，请执行 rota leader transfer",
	"the leader hands over once a voter in %s has been healthy and ready for 30s": "当 %s 中的某个投票者持续正常且就绪 30秒后，主节点会自动移交",

	// Autoscaling.
	"no machine is missing and no request has failed":                                                              "没有未加入的机器，也没有失败的请求",
	"run rota autoscale to list the requests":                                                                      "执行 rota autoscale 可列出各个请求",
	"scaling out is suspended: %d of the requested machines did not join (first request: %s)":                      "扩容已暂停：已请求的机器中有 %d 台未加入（首个请求：%s）",
	"terminate those machines at the provider, fix the reason they could not join, then run rota autoscale resume": "请在提供方释放这些机器，排除无法加入的原因，然后执行 rota autoscale resume",
	"; worker %s has joined since then, but the autoscaler ignores its join token":                                 "；工作节点 %s 此后已加入，但自动伸缩不识别其加入令牌",
	"if that worker is a requested machine, name its join token, together with the current ones, in rota autoscale set --worker-tokens; otherwise ": "" +
		"如果该工作节点是所请求的机器，请在 rota autoscale set --worker-tokens 中同时列出其加入令牌和现有令牌；否则",
	"the provider is failing for request %s: %s": "提供方处理请求 %s 时持续出错：%s",
	"scaling %s failed for request %s: %s":       "请求 %[2]s 的伸缩操作（%[1]s）失败：%[3]s",

	// Upgrades.
	"%d nodes cannot write a backup; %s":                                                      "%d 个节点无法写入备份；%s",
	"fix that directory, or run rota leader transfer; the leader tries again every 30s":       "请修复该目录，或执行 rota leader transfer；主节点每 30秒重试一次",
	"the log format is not raised, because node %s cannot write a backup: %s":                 "日志格式未升级，因为节点 %s 无法写入备份：%s",
	"the log format is %d and is held by %s, so newer features are unavailable":               "日志格式为 %d，并被 %s 锁定，因此无法使用较新的功能",
	"the hold on %s is below the cluster's log format %d, so the older version cannot return": "%s 锁定的格式低于集群的日志格式 %d，因此无法回退到旧版本",
	"the hold on %s has no effect on this version, whose newest log format is %d":             "%s 的格式锁定对当前版本无效，该版本最新的日志格式为 %d",
	"to finish the upgrade, run rota upgrade release on each of these nodes":                  "要完成升级，请在上述每个节点上执行 rota upgrade release",

	// Workers.
	"%d of %d workers are unreachable (%s): %s": "%[2]d 个工作节点中有 %[1]d 个无法访问（%[3]s）：%[4]s",
	" and %d more": "，另有 %d 个",
}
