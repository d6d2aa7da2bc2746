package send

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

func TestChineseMessage(t *testing.T) {
	for _, kind := range chats {
		r := serviceRig(t, kind, sendtest.Options{Keyword: "rota"})
		r.spec.Language, r.spec.Timezone = model.LanguageChinese, "Asia/Shanghai"
		contains(t, r.deliver(failure("nightly"))[0].Text, "rota: nightly 失败（节点 n2）", "原因：退出码 3", "结束时间：2026-03-01 20:00:00 UTC+08:00", "no space left")
	}
}

// TestChineseIsComplete words every event, alone and in groups, and looks for English that is left.
func TestChineseIsComplete(t *testing.T) {
	var all []*model.Notification
	for _, p := range phrases {
		for _, name := range []string{"1", "2"} {
			n := failure(name)
			n.Name, n.Task, n.Node, n.Tail, n.Shard, n.Attempt, n.FailedInRow, n.Repeats, n.Reminder, n.RunID = p.event, "3", "4", []byte("5"), 1, 2, 2, 1, true, "6"
			if p.event == model.EventMissed {
				n.Reason = model.ReasonOverlap
			} else if p.event == model.EventApproval {
				n.Reason, n.Until = "7", n.OccurredAt
			} else if slices.Contains(model.ClusterEvents(), p.event) {
				n.Job, n.Subject = "", name
			}
			all = append(all, n)
		}
	}
	batches := [][]*model.Notification{all}
	for i := range len(all) - 2 {
		batches = append(batches, all[i:i+1], all[i:i+2], all[i:i+3])
	}
	allowed := regexp.MustCompile(`rota( (--)?[a-z]+)*|UTC|1m0s`)
	for i, items := range batches {
		n := (&Batch{Receiver: &model.ReceiverSpec{Language: model.LanguageChinese}, Items: items, Omitted: 1, Refusals: i % 3}).note()
		text := n.title + "\n" + n.text()
		if english := regexp.MustCompile(`[A-Za-z]{2,}|%!`).FindString(allowed.ReplaceAllString(text, "")); english != "" {
			t.Errorf("%q is not translated in:\n%s", english, text)
		}
	}
	for english, translated := range chinese {
		if strings.Count(english, "%") != strings.Count(translated, "%") {
			t.Errorf("%q and %q take different arguments", english, translated)
		}
	}
}
