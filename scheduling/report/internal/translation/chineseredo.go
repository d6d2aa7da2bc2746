package translation

// chineseRedo holds the doubts and the questions of scheduling/redo.
var chineseRedo = Locale{
	"its run was given params, which a new run would not get":                   "它的运行带有参数，而新的运行不会得到这些参数",
	"a part of run %s may have succeeded, and only the archive has its result":  "运行 %s 可能已部分成功，而其结果只在归档中",
	"run %s cannot be resumed, because its latest state is only in the archive": "运行 %s 无法继续，因为其最新状态只在归档中",
	"run %s has left memory, and a part of it may have succeeded":               "运行 %s 已不在内存中，且可能已部分成功",
	"a part of run %s has succeeded, and it cannot be resumed (%s)":             "运行 %s 已部分成功，但无法继续（%s）",
	"run %s is doing the work of that time":                                     "运行 %s 正在执行该时间的工作",
	"run %s has done a part of the work, which a new run would repeat":          "运行 %s 已完成部分工作，新的运行会重复这部分工作",
	"run %s has already done the work of that time":                             "运行 %s 已完成该时间的工作",
	"run %s has since done a part of the same work, which would run again":      "此后运行 %s 已完成同一工作的一部分，这部分会再次运行",
	"run %s may have done more work between a backup and its restore":           "运行 %s 可能在备份与恢复之间完成了更多工作",
	"run %s was to make up task %s, but has skipped it":                         "运行 %s 本应补跑任务 %s，却跳过了它",
	"a lost node has reported a success of task %s that did not count":          "失联的节点报告过任务 %s 的一次未被计入的成功",
	"a later run has loaded its period, and task %s would load it again":        "之后的运行已加载该时段，任务 %s 会再次加载它",
	"task %s has changed since it succeeded":                                    "任务 %s 在成功之后已被修改",
	"task %s is sensitive, so its result may have expired":                      "任务 %s 是敏感任务，其结果可能已过期",
	"the run would get an empty workspace, without the files of task %s":        "该运行会得到空的工作区，其中没有任务 %s 的文件",
	"run %s has run since, and may have replaced the results of task %s":        "此后运行 %s 执行过，可能已替换任务 %s 的结果",
	"other runs may have run since, and replaced the results of task %s":        "此后可能有其他运行执行过，并替换了任务 %s 的结果",
	"the work that has succeeded in task %s would run again":                    "任务 %s 中已成功的工作会再次运行",
	"task %s is new, and may repeat the work of the removed task %s":            "任务 %s 是新增的，可能重复已移除的任务 %s 的工作",
	"run %s has since done task %s on chosen nodes, where it may run again":     "此后运行 %s 已在所选节点上完成任务 %s，它可能在这些节点上再次运行",
	"run %s was given the param %q, which the job no longer has":                "运行 %s 带有参数 %q，而作业已不再有该参数",
	"task %s has run after task %s, and may have undone its work":               "任务 %s 在任务 %s 之后运行过，可能已撤销其工作",
	"later tasks or runs may have removed or replaced the results of task %s":   "之后的任务或运行可能已删除或替换任务 %s 的结果",
	"in the called job %s, %s":                                                  "在被调用的作业 %s 中，%s",

	"the run for an earlier time goes first, and may replace the results of task %s":                             "更早时间的运行会先执行，可能替换任务 %s 的结果",
	"task %s has run after the failure, and may have undone the work of task %s":                                 "任务 %s 在失败之后运行过，可能已撤销任务 %s 的工作",
	"run %s, which task %s has called, cannot be checked, so its work may run again":                             "无法检查任务 %[2]s 调用的运行 %[1]s，因此其工作可能再次运行",
	"run %s keeps the old default of param %q, and only a new run gets the current one":                          "运行 %s 保留参数 %q 的旧默认值，只有新的运行才会使用当前默认值",
	"run %s was resumed before and has failed in the same way, so the results of task %s may be at fault":        "运行 %s 曾被继续，又以同样的方式失败，因此问题可能出在任务 %s 的结果",
	"no success before that time is known, and later times have been loaded, so a run would load all data again": "该时间之前没有已知的成功，而之后的时间已加载，因此运行会重新加载全部数据",

	"Run %s of job %s needs your decision:":    "作业 %[2]s 的运行 %[1]s 需要您决定：",
	"Job %s needs your decision for %d times:": "作业 %s 有 %d 个时间需要您决定：",
	"Job %s needs your decision for 1 time:":   "作业 %s 有 1 个时间需要您决定：",

	"Run the work anyway. This is wrong if %s.":                                        "仍然执行该工作。如果%s，则不应选择此项。",
	"Keep what has succeeded, and run only the rest. This is wrong if %s.":             "保留已成功的部分，只运行其余部分。如果%s，则不应选择此项。",
	"the rest needs a result that is gone or outdated, such as a file at a fixed path": "其余部分需要已丢失或已过时的结果（例如固定路径上的文件）",
	"the run needs the current default":                                                "该运行需要当前的默认值",
	"the work must not be done without that param":                                     "没有该参数时不能执行此工作",
	"a period must not be loaded twice":                                                "同一时段不能加载两次",
	"work that may be done already must not happen twice":                              "可能已完成的工作不能执行两次",
	"the reason for the skip still holds":                                              "跳过的原因仍然存在",
	", or if ":                                                                         "，或者",
	"Retry run %s, which keeps its params.":                                            "重试运行 %s，它会保留其参数。",
	"To always give answer %d, add make_up = %q to the job.":                           "要始终采用答案 %d，请在作业中添加 make_up = %q。",

	"Repeat task %s and the tasks after it. This is wrong if their work must not happen twice. If the result of an earlier task is gone too, name that task.": "" +
		"重新运行任务 %s 及其后的任务。如果它们的工作不能执行两次，则不应选择此项。如果更早任务的结果也已丢失，请指定那个任务。",
	"Run everything again. This is wrong if work that has succeeded must not happen twice, such as a payment or an email.": "" +
		"全部重新运行。如果已成功的工作（例如付款或邮件）不能执行两次，则不应选择此项。",
	"Run everything again, and load all data. This is wrong if data must not be loaded twice, or other work must not happen twice.": "" +
		"全部重新运行，并加载全部数据。如果数据不能加载两次，或其他工作不能执行两次，则不应选择此项。",
	"These times may need different answers. To answer for some of them, narrow --from and --to.": "" +
		"这些时间点可能需要不同的回答。若只想回答其中一部分，请缩小 --from 和 --to 的范围。",
	"Count task %s of run %s as done, and run only the rest. This is wrong unless that work has been done, and the rest needs none of its files.": "" +
		"将运行 %[2]s 的任务 %[1]s 视为已完成，只运行其余部分。除非该工作确已完成，且其余部分不需要它的文件，否则不应选择此项。",
	"Accept that run %s has skipped task %s and the tasks after it. This is wrong if their work is still needed.": "" +
		"接受运行 %s 跳过了任务 %s 及其后的任务。如果仍需要它们的工作，则不应选择此项。",
	"For %s, run task %s of job %s again without starting followers, and then continue. This is wrong if it must not run twice, or if its current results are still needed.": "" +
		"针对 %[1]s，再次运行作业 %[3]s 的任务 %[2]s（不启动下游作业），然后继续。如果它不能运行两次，或仍需要它当前的结果，则不应选择此项。",
	"For %s, run only task %s again, and then continue, repeating nothing else. This is wrong if a listed task must not run twice, or if another result is gone too.": "" +
		"针对 %s，只再次运行任务 %s，然后继续，不重复其他工作。如果所列任务不能运行两次，或其他任务的结果也已丢失，则不应选择此项。",

	"job %s was only marked as done, so the results that this job reads may be those of another time": "作业 %s 只是被标记为已完成，因此本作业读取的结果可能属于其他时间",
	"a time cannot be marked as done unless the approval in task %s was given for it":                 "除非任务 %s 中的审批已针对该时间通过，否则不能将其标记为已完成",
	"was marked as done: %s": "已被标记为已完成：%s",

	`job %s must first finish with the current results; if no run replaces the results of another, set make_up = "keep" in job %s`: "" +
		`作业 %s 必须先用完当前的结果；如果各次运行不会替换彼此的结果，请在作业 %s 中设置 make_up = "keep"`,

	"the job was paused in the backup, so the time may have been skipped on purpose": "作业在备份中处于暂停状态，因此该时间可能是有意跳过的",

	"Mark %s as done, and run nothing. This is wrong unless %s.":                         "将 %s 标记为已完成，不运行任何任务。除非%s，否则不应选择此项。",
	"Mark the %d times from %s to %s as done, and run nothing. This is wrong unless %s.": "将从 %[2]s 到 %[3]s 的 %[1]d 个时间标记为已完成，不运行任何任务。除非%[4]s，否则不应选择此项。",
	"all of that work has been done":                                                     "这些工作已全部完成",
	"a later run has done all of that work, as a sync does":                              "之后的运行已完成全部这些工作（例如同步）",
	" It starts no other job. A further heal lists the times that followers lack.":       "它不会启动其他作业；再次执行 heal 会列出下游作业缺少的时间。",
	" It also starts the jobs that follow this one, which may have done their work too.": "它还会启动下游作业，而这些作业可能也已完成其工作。",
	" It is also wrong if the other job has replaced a result that this one reads.":      "如果另一个作业已替换本作业读取的结果，也不应选择此项。",
	"job %s has run again since, and may have replaced the results that this job reads":  "此后作业 %s 再次运行过，可能已替换本作业读取的结果",
	"it reads a result that the other job has replaced, such as a file at a fixed path":  "它读取的结果已被另一个作业替换（例如固定路径上的文件）",
	"A person has marked its time as done, so it has run nothing and starts no follower": "有人已将它的时间标记为已完成，因此它没有运行任何任务，也不会启动下游作业",

	"First repair run %s of job %s, for which it has waited. Then retry run %s":                           "请先修复它所等待的作业 %[2]s 的运行 %[1]s，然后重试运行 %[3]s",
	"It is a side run of some tasks, so it starts no follower and does not count for the regular work":    "它是只包含部分任务的旁路运行，因此不会启动下游作业，也不计入常规工作",
	"times whose other tasks have not succeeded are left out: make them up with heal or a plain backfill": "其他任务尚未成功的时间已被排除；请用 heal 或普通的 backfill 补跑",
	"loads ALL data up to %s, because no success before the first time is known":                          "将加载 %s 之前的全部数据，因为第一个时间之前没有已知的成功",
	"loads the data from %s to %s":  "将加载从 %s 到 %s 的数据",
	"A later run has done its work": "之后的运行已完成它的工作",
}
