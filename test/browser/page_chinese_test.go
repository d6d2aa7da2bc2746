package browser

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Chinese sentences for the failed run and the missed times of the scene.
const (
	chineseFailure = "上失败，退出码 3"
	chineseMiss    = "没有节点能接受任务"
)

// chineseShows replaces the text that identifies a view, if that text is a cause and is therefore translated.
var chineseShows = map[string]string{
	"overview": chineseFailure, "history": "与同一作业的另一次运行重叠", "ledger": chineseMiss, "ledger-time": chineseMiss,
}

// testChineseCauses checks that a failed run, a missed time and a degraded health check read in Chinese, and that the
// English text of a cause remains reachable.
func testChineseCauses(t *testing.T, s *scene, _ []view) {
	s.rota("pause", "--namespace", "data")
	defer s.rota("resume", "--namespace", "data")
	tab := s.tab(t, "/ui/")
	tab.WaitText(".health .badge[data-state=degraded]", "bulk pauses")
	tab.WaitText(".health .fine", "leader availability")
	tab.Click(`header button[value=zh]`)
	tab.WaitText(".health .badge[data-state=degraded]", "批量暂停")
	tab.WaitText(".health li", "作业已暂停：")
	tab.WaitText(".health li", "请使用相同的参数执行 rota resume")
	tab.WaitFor("a healthy check is Chinese", `document.querySelector('.health .fine [title^="主节点是 n"]')`)
	tab.WaitText(".attention .cause", chineseMiss)
	keepPictures(tab, "causes-overview")

	tab.Run(`document.querySelector("header button[value=zh]").click()`)
	s.show(tab, "/ui/runs/"+s.failed)
	tab.WaitText(`summary [title*="exit code 3"]`, chineseFailure)
	tab.Click("main summary")
	tab.WaitText(".explanation p", "data/daily-report 失败，耗时")
	tab.WaitText(".explanation [lang=en]", "exit code 3")
	tab.WaitFor("the command is code", `[...document.querySelectorAll(".explanation code")].some(e => e.textContent == "rota logs `+s.failed+`")`)
	keepPictures(tab, "causes-run")

	tab.Run(`document.querySelector("header button[value=zh]").click()`)
	fire := decoded[api.List[model.Fire]](t, s.rota("fires", "train", "--reason", "missed", "-o", "json")).Items[0]
	s.show(tab, "/ui/ledger?reason=missed&open=default/train@"+fire.ScheduledAt.String())
	tab.WaitText(`tbody [title*="has the label gpu="]`, chineseMiss)
	tab.WaitText("dialog .explanation", "已跳过（已错过）")
	tab.WaitText("dialog .explanation", "原因："+chineseMiss)
	keepPictures(tab, "causes-missed")
}
