package lazyregexp

import "testing"

func TestCompilesOnce(t *testing.T) {
	digits := New(`^\d+$`)
	if first := digits(); first != digits() || !first.MatchString("42") || first.MatchString("x") {
		t.Errorf("got %v, then %v", first, digits())
	}
}

func TestInvalidPatternPanicsAtOnceInTests(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("New accepted an invalid pattern")
		}
	}()
	New(`(`)
}
