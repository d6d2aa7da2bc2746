package sim

import "testing"

// TestOperationsTakeEffect plays a schedule whose faults leave every operation a way to succeed.
func TestOperationsTakeEffect(t *testing.T) {
	s, err := Parse("operations", `
		0s snapshots 8 2
		0s hold-format n1 n2
		0s apply n1 a every=1s overlap=allow work=10ms stop_after=5s grace=1s
		1s pause n1 a
		2s kill n3
		4s resume n1 a
		5s heal n2 a 5s
		5.5s backfill n1 a 8s
		6s backup n2
		6s start n3
		7s release-format n1
		7s release-format n2
		8s apply n1 b every=1s overlap=forbid work=1800ms stop_after=5s grace=1s
		11s restore n1
		14s heal n1 a 8s restored`)
	if err != nil {
		t.Fatal(err)
	}
	effects := playAndJudge(t, s)
	for effect := range effectWithin {
		if effects[effect] == 0 {
			t.Errorf("this has not happened: %s", effect)
		}
	}
}
