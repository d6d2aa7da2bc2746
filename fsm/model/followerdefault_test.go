package model

import "testing"

func TestAFollowerQueuesByDefault(t *testing.T) {
	for name, c := range map[string]struct {
		spec JobSpec
		want string
	}{
		"plain":             {JobSpec{}, OverlapQueue},
		"with a schedule":   {JobSpec{Schedules: []Schedule{{Every: Day}}}, OverlapForbid},
		"waits for itself":  {JobSpec{Tasks: []Task{{Driver: DriverWait, Other: &OtherJob{Job: "f"}}}}, OverlapAllow},
		"waits for another": {JobSpec{Tasks: []Task{{Driver: DriverWait, Other: &OtherJob{Job: "g"}}}}, OverlapQueue},
	} {
		spec := c.spec
		spec.Namespace, spec.Name, spec.After = DefaultNamespace, "f", []string{"up"}
		if got := spec.WithDefaults().Overlap(); got != c.want {
			t.Errorf("%s: the policy is %s, want %s", name, got, c.want)
		}
		if got := spec.Explicit(true).WithDefaults().Overlap(); got != spec.Overlap() {
			t.Errorf("%s: writing a stored job back changes its policy to %s", name, got)
		}
	}
}
