package send

import "github.com/rota-scheduler/rota/fsm/model"

// chinese has the Simplified Chinese translation of every string that a locale is asked for.
var chinese = map[string]string{
	// Events, after one name and after a number.
	"has no leader": "没有主节点", "clusters have no leader": "个集群没有主节点",
	"is lost": "已失联", "nodes are lost": "个节点已失联",
	"cannot start work": "无法启动任务", "nodes cannot start work": "个节点无法启动任务",
	"failed": "失败", "jobs failed": "个作业失败",
	"missed a run": "错过了一次运行", "jobs missed runs": "个作业错过了运行",
	"is short of disk space": "磁盘空间不足", "nodes are short of disk space": "个节点磁盘空间不足",
	"has a wrong clock": "时钟不准", "nodes have a wrong clock": "个节点时钟不准",
	"cannot scale": "无法伸缩", "clusters cannot scale": "个集群无法伸缩",
	"is failing": "持续发送失败", "receivers are failing": "个接收方持续发送失败",
	"needs attention": "需要关注", "problems need attention": "个问题需要关注", "a group of %d jobs": "%d 个作业",
	"problem needs attention": "个问题需要关注", "problem is over": "个问题已结束",
	"no longer has the problem %s": "的问题 %s 已结束", "%s, which no longer applies": "%s，该问题现已结束",
	"lost an attempt": "丢失了一次尝试", "jobs lost attempts": "个作业丢失了尝试",
	"is late": "启动延迟", "jobs are late": "个作业启动延迟",
	"is slow": "运行缓慢", "jobs are slow": "个作业运行缓慢",
	"had to retry": "需要重试", "jobs had to retry": "个作业需要重试",
	"waits for approval": "等待审批", "tasks wait for approval": "个任务等待审批",
	"recovered": "已恢复", "jobs recovered": "个作业已恢复", "problems are over": "个问题已解决",
	"succeeded": "成功", "jobs succeeded": "个作业成功",
	"started": "已启动", "jobs started": "个作业已启动",
	"sends a test message": "发送了一条测试消息", "test messages": "条测试消息",
	"is alive": "运行正常", "heartbeats": "次心跳",

	// Titles and lists.
	"the cluster": "集群", "the group %s": "节点组 %s", "node %s": "节点 %s", "receiver %s": "接收方 %s",
	"job": "个作业", "cluster": "个集群", "group": "个节点组", "node": "个节点", "receiver": "个接收方", "%s %s": "%s%s",
	"missed %d runs": "错过了 %d 次运行", "%s %d times": "%s %d 次", " on %s": "（节点 %s）",
	"%s, and has recovered since": "%s，现已恢复",
	"%s, but has a problem again": "%s，但又出现了问题",
	"%s (still unresolved)":       "%s（仍未解决）",
	"%d %s%s, first %s%s":         "%d %s%s，首个为 %s%s",
	"; 1 other problem":           "；另有 1 个问题",
	"; %d other problems":         "；另有 %d 个问题",
	" (%d recovered since)":       "（其中 %d 个已恢复）",
	" (%d with a problem again)":  "（其中 %d 个又出现了问题）",
	" (%s, or rota reject)":       "（%s，或 rota reject）",
	"and %d more":                 "另有 %d 项",
	", ":                          "，",
	"%s: %s":                      "%s：%s",
	"%s to %s":                    "%s 至 %s",
	"%s, after %s":                "%s，耗时 %s",
	", shard %d":                  "，分片 %d",
	", attempt %d":                "，第 %d 次尝试",
	"Last lines:":                 "最后几行输出：",
	"Last lines of %s:":           "%s 的最后几行输出：",
	linkText:                      "在 rota 中打开",
	omittedLabel:                  "此前未能发送的通知",
	detailsRefused:                "服务拒绝了完整消息，因此省略了详情。",

	// Labels.
	"Reason": "原因", "Next": "建议", "Error": "错误", "Task": "任务", "Time": "时间", "In all": "合计",
	"Scheduled": "计划时间", "Started": "开始时间", "Ended": "结束时间", "Problem since": "问题开始于",
	"Runs failed in a row": "连续失败次数", "Runs that had failed in a row": "恢复前连续失败次数",
	"Message": "说明", "To approve": "批准命令", "To reject": "拒绝命令", "Times out": "超时时间",

	// Reasons.
	"exit code %s":                     "退出码 %s",
	"another run was still active":     "另一次运行尚未结束",
	"it could not start in time":       "未能及时启动",
	"its node was lost":                "所在节点已失联",
	"a later fire time took its place": "已被更晚的计划时间取代",
	"the cluster was restored from a backup, so it may have run before the restore": "集群已从备份恢复，在此之前可能已运行",

	// Advice.
	workersAdvice:                      "运行 rota nodes --attention 列出这些工作节点，并查找共同原因",
	advice[model.EventNoLeader]:        "运行 rota health；启动无法访问的节点，或修复网络",
	advice[model.EventNodeLost]:        "rota health 会显示还能容忍几个节点故障；请在该机器上运行 rota doctor",
	advice[model.EventNodeFaulty]:      "运行 rota nodes 加节点名可查看详情；修复该机器后，探测通过即自动恢复",
	advice[model.EventScalingStuck]:    "rota autoscale 会列出各个请求；请到提供方处查看对应的机器",
	advice[model.EventDiskFull]:        "请清理数据目录所在的文件系统：磁盘写满后节点会停止",
	advice[model.EventClockOff]:        "运行 rota clock，并检查时间同步",
	advice[model.EventReceiverFailing]: "修正其配置，然后运行 rota notify test 加接收方名称",
}
