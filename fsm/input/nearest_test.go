package input_test

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/input"
)

func TestNearestCountsCharacters(t *testing.T) {
	long := strings.Repeat("数", 65)
	known := []string{"数据备份", "backup", "表", long}
	for unknown, want := range map[string]string{"数据备分": "数据备份", "数备份": "数据备份", "bakup": "backup", "数学考试": "", "衣": "", long[3:]: ""} {
		if got := input.Nearest(unknown, known); got != want {
			t.Errorf("Nearest(%q) = %q, want %q", unknown, got, want)
		}
	}
}
