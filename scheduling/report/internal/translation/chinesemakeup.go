package translation

// chineseMakeUp holds the notes of heals and backfills, and the reasons why they leave out a time.
var chineseMakeUp = Locale{
	"its run was given params, which a new run would not get":                     "它的运行带有参数，而新的运行不会得到这些参数",
	"a lost node has reported a success that did not count":                       "失联的节点报告过一次未被计入的成功",
	"a part of run %s may have succeeded, and only the archive has its result":    "运行 %s 可能已部分成功，而其结果只在归档中",
	"run %s cannot be resumed safely: %s":                                         "无法安全地继续运行 %s：%s",
	"a later run has loaded its period, and task %s would load it again":          "之后的运行已加载该时段，任务 %s 会再次加载它",
	"the version that had some of the times is no longer kept: see rota backfill": "部分时间所属的版本已不再保留；请参阅 rota backfill",
	"the job is deleted":                                                                     "作业已删除",
	"a job takes at most %d times: ask for a part":                                           "每个作业最多 %d 个时间；请缩短时段",
	"the job is paused: they run once it is resumed":                                         "作业已暂停，这些时间将在恢复后运行",
	"param %q of job %s has no default and must be given":                                    "作业 %[2]s 的参数 %[1]q 没有默认值，必须提供",
	`job %s is in shadow mode: "rota shadow release" activates it`:                           `作业 %s 处于影子模式；"rota shadow release" 可将它转为正式运行`,
	"the schedules have changed, so the params of some times are unknown: see rota backfill": "计划已变更，因此部分时间的参数未知；请参阅 rota backfill",
	"it may have run between a backup and its restore, and the archive lacks that period":    "它可能在备份与恢复之间运行过，而归档缺少该时段",
	"it may have been made up, and the archive lacks runs up to %s":                          "它可能已补跑，而归档缺少 %s 之前的运行",
	"it has left memory, and a part of it may have succeeded":                                "它已不在内存中，且可能已部分成功",
	"it cannot be retried (%s)":                                                              "它无法重试（%s）",
	"the current version of the job runs as further users":                                   "作业的当前版本会以更多用户的身份运行",
	"task %s has changed since it succeeded":                                                 "任务 %s 在成功之后已被修改",
	"task %s is sensitive, so its result may have expired":                                   "任务 %s 是敏感任务，其结果可能已过期",
	"task %s has run since task %s succeeded, and may have undone it":                        "任务 %s 在任务 %s 成功之后运行过，可能已撤销其结果",
	"the work that has succeeded in task %s would run again":                                 "任务 %s 中已成功的工作会再次运行",
	"task %s is new, and may repeat the work of the removed task %s":                         "任务 %s 是新增的，可能重复已移除的任务 %s 的工作",
	"run %s, which task %s has called, has left memory":                                      "任务 %[2]s 调用的运行 %[1]s 已不在内存中",
	"in the called job %s, %s":                                                               "在被调用的作业 %s 中，%s",

	"times whose last success is not known are left out, because they would load all data again: if that is intended, add --again": "上次成功未知的时间已被排除，因为它们会重新加载全部数据；如确需如此，请加上 --again",

	"no success before that time is known, and later times have been loaded, so a run would load all data again": "该时间之前没有已知的成功，而之后的时间已加载，因此运行会重新加载全部数据",

	`a job without a schedule has only the times that "rota fires" lists and that are still in memory: for others, backfill the job that it follows, or use "rota run --time"`: "" +
		`没有计划的作业只有 "rota fires" 列出且仍在内存中的时间；对于其他时间，请回填它的上游作业，或使用 "rota run --time"`,

	`a notify block gave params to the run for %s: repeat it with "rota retry %s", or give them to "rota backfill --again" with --param`: "" +
		`%s 的运行带有 notify 块传入的参数；请用 "rota retry %s" 重做，或通过 --param 将参数传给 "rota backfill --again"`,

	`the history lacks outcomes up to %s, so earlier times may be missing: see "rota backfill --again"`: `历史中缺少 %s 之前的结果，因此可能遗漏更早的时间；请参阅 "rota backfill --again"`,
}
