package render

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// similarNames returns long names that differ at the start, in the middle or at the end.
func similarNames() (names []string) {
	for _, namespace := range []string{"marketing-analytics", "marketing-automation", "billing"} {
		for _, verb := range []string{"reconcile", "recompute", "sync"} {
			for _, source := range []string{"acquirer", "acquisitions", "bank"} {
				for _, region := range []string{"eu-west", "eu-west-2", "us-east"} {
					names = append(names, fmt.Sprintf("%s/%s-settlement-reports-from-%s-to-warehouse-%s", namespace, verb, source, region))
				}
			}
		}
	}
	return names
}

func TestShortenedNamesStayDistinct(t *testing.T) {
	long := strings.Repeat("x", 40)
	for _, names := range [][]string{
		similarNames(),
		{long + "a" + long, long + "b" + long, long, long + "-" + long, long + "_" + long},
		{"财务/每日对账单导出到数据仓库华东区域的全部门店", "财务/每日对账单导入到数据仓库华东区域的全部门店", "财务/每日对账单导出到数据仓库华北区域的全部门店"},
	} {
		forks := forksOf(names)
		for width := readable; width <= 90; width++ {
			seen := map[string]string{}
			for _, name := range names {
				short := forks.shorten(name, width)
				if other, ok := seen[short]; ok || Width(short) > width {
					t.Fatalf("in %d cells, %q becomes %q, like %q", width, name, short, other)
				}
				seen[short] = name
			}
		}
	}
}

func TestShortenedNameKeepsItsStartAndEnd(t *testing.T) {
	const name = "marketing-analytics/reconcile-settlement-reports-from-acquirer-eu-west"
	for width, want := range map[int]string{
		70: name,
		50: "marketing-analytics/reconcile-settlement…eu-west",
		40: "marketing…/reconcile-settlement…eu-west",
		32: "marketi…/reconci…settlem…eu-west",
	} {
		if got := forksOf([]string{name}).shorten(name, width); got != want {
			t.Errorf("in %d cells: got %q, want %q", width, got, want)
		}
	}
}

func TestAmbiguousRunIDsStayWhole(t *testing.T) {
	table := &Table{Columns: []Column{{Title: "RUN"}}}
	for _, id := range []string{"01KJM000000000000000000001", "01KJM000000000000000000002", "01KJM111111111111111111111"} {
		table.Add(RunID(id))
	}
	const want = "RUN 01KJM000000000000000000001 01KJM000000000000000000002 01KJM1111111111"
	if got := strings.Join(table.compacted().Lines(Screen{}), " "); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCompactTimes(t *testing.T) {
	now := time.Date(2026, 3, 1, 1, 0, 0, 0, time.FixedZone("", 8*3600))
	for distance, want := range map[time.Duration]string{time.Minute: "01:01:00", -2 * time.Hour: "Feb 28 23:00", -365 * day: "2025-03-01"} {
		if got := TimeCell(model.At(now.Add(distance)), now).Compact; got != want {
			t.Errorf("%s from now: got %q, want %q", distance, got, want)
		}
	}
}

func TestFold(t *testing.T) {
	got := strings.Join(Fold("\x1b[1mbold\x1b[0m\n\x1b[1mabc报告\x1b[0m\n", 4), "|")
	if want := "\x1b[1mbold\x1b[0m|abc|报告"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
