package translation

// chineseUndone holds the messages about failing groups and about work that is not done.
var chineseUndone = Locale{
	"%s (%s)":                               "%s（%s）",
	"%s (with more than %d sets of params)": "%s（超过 %d 组参数）",
	" (further sets of params: %d)":         "（另有 %d 组参数）",
	`a run with the same params must succeed; "rota dismiss %s" lists the failures`:         `需要一次参数相同的运行成功；"rota dismiss %s" 会列出这些失败`,
	"no job has missed a scheduled time since its last success":                             "没有作业在上次成功之后错过计划时间",
	`see "rota why %s"; to make up the work, run "%s"`:                                      `请查看 "rota why %s"；如需补跑，请运行 "%s"`,
	"job %s has not done its work for %s":                                                   "作业 %s 尚未完成 %s 的工作",
	"job %s may have missed %s":                                                             "作业 %s 可能错过了 %s",
	`check whether it ran before the restore; "rota why %s" names the command that runs it`: `请确认它在恢复之前是否已运行；"rota why %s" 会给出补跑命令`,

	"Further sets of params that are failing or have missed a time: %d":                            "其他持续失败或错过计划时间的参数组：%d",
	"To list the open failures, or to stop reporting one: rota dismiss %s":                         "列出未解决的失败，或不再报告其中一项：rota dismiss %s",
	"It has failed with more than %d sets of params, and further ones are not followed separately": "失败的参数组已超过 %d 组，其余的不再单独跟踪",
	"With %s, it has missed %s, and no such run has succeeded since":                               "参数为 %s 时，它错过了 %s，此后没有这样的运行成功",
	"With %s, it has been failing since %s":                                                        "参数为 %s 时，它自 %s 起持续失败",
	"With %s, it has been failing since %s, last in run %s":                                        "参数为 %s 时，它自 %s 起持续失败，最近一次是运行 %s",
	"The work for %s is not done":                                                                  "%s 的工作尚未完成",
	"%d failed":                                                                                    "%d 个失败",
	"%d cancelled":                                                                                 "%d 个已取消",
	"%d missed":                                                                                    "%d 个错过",
	"Not done: at least %d scheduled times from %s to %s (%s)":                                     "未完成：至少 %d 个计划时间，从 %s 到 %s（%s）",
	"Not done: the scheduled time %s (%s)":                                                         "未完成：计划时间 %s（%s）",
	"Not done: %d scheduled times from %s to %s (%s)":                                              "未完成：%d 个计划时间，从 %s 到 %s（%s）",
	"To make up the work: %s":                                                                      "补跑这些工作：%s",
}
