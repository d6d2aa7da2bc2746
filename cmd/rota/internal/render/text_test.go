package render_test

import (
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
)

func TestWidth(t *testing.T) {
	for text, want := range map[string]int{
		"abc": 3, "报告": 4, "ｶﾅ": 2, "Ａ": 2, "한글": 4, "é…": 2,
		"e\u0301":            1, // a combining accent
		"か\u3099":            2, // a combining mark that Unicode classifies as wide
		"🚀✅🫠":                6,
		"⚠\ufe0f":            2,
		"👍🏽":                 2,
		"👩\u200d💻":           2,
		"🇩🇪":                 2,
		"\u0915\u200d\u0937": 2, // a joiner between letters hides neither
	} {
		if got := render.Width(text); got != want {
			t.Errorf("Width(%+q) = %d, want %d", text, got, want)
		}
	}
	if got, want := render.Cut("👩\u200d💻🚀🚀", 4), "👩\u200d💻…"; got != want {
		t.Errorf("Cut returned %+q, want %+q", got, want)
	}
}
