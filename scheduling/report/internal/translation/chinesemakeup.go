package translation

// chineseMakeUp holds the notes of heals and backfills, and the reasons why they leave out a time.
var chineseMakeUp = Locale{
	"the version that had some of the times is no longer kept: see rota backfill": "部分时间所属的版本已不再保留；请参阅 rota backfill",
	"the job is deleted":                                                                     "作业已删除",
	"a job takes at most %d times: ask for a part":                                           "每个作业最多 %d 个时间；请缩短时段",
	"the job is paused: they run once it is resumed":                                         "作业已暂停，这些时间将在恢复后运行",
	"param %q of job %s has no default and must be given":                                    "作业 %[2]s 的参数 %[1]q 没有默认值，必须提供",
	`job %s is in shadow mode: "rota shadow release" activates it`:                           `作业 %s 处于影子模式；"rota shadow release" 可将它转为正式运行`,
	"the schedules have changed, so the params of some times are unknown: see rota backfill": "计划已变更，因此部分时间的参数未知；请参阅 rota backfill",
	"it may have run between a backup and its restore, and the archive lacks that period":    "它可能在备份与恢复之间运行过，而归档缺少该时段",
	"it may have been made up, and the archive lacks runs up to %s":                          "它可能已补跑，而归档缺少 %s 之前的运行",

	`a job without a schedule has only the times that "rota fires" lists and that are still in memory: for others, backfill the job that it follows, or use "rota run --time"`: "" +
		`没有计划的作业只有 "rota fires" 列出且仍在内存中的时间；对于其他时间，请回填它的上游作业，或使用 "rota run --time"`,

	`a notify block gave params to the run for %s: repeat it with "rota retry %s", or give them to "rota backfill --again" with --param`: "" +
		`%s 的运行带有 notify 块传入的参数；请用 "rota retry %s" 重做，或通过 --param 将参数传给 "rota backfill --again"`,

	`the history lacks outcomes up to %s, so earlier times may be missing: see "rota backfill --again"`: `历史中缺少 %s 之前的结果，因此可能遗漏更早的时间；请参阅 "rota backfill --again"`,
}
