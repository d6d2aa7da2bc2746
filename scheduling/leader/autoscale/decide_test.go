package autoscale

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

const noon = model.Time(43_200e9)

func scaling(lo, hi int) model.Autoscale {
	return model.Autoscale{Provider: model.ProviderExec, Min: lo, Max: hi, Command: []string{"x"}}
}

// steady is a whole window of one load, in percent, on that many nodes of 100.
func steady(s model.Autoscale, nodes, percent int) ScaleInput {
	at := func(t model.Time) LoadSample {
		return LoadSample{At: t, Nodes: nodes, Running: nodes * percent, Capacity: nodes * 100}
	}
	return ScaleInput{Now: noon, Settings: s, Samples: []LoadSample{at(noon.Add(-s.WithDefaults().Window)), at(noon)}}
}

func TestDecideScale(t *testing.T) {
	minute := model.Duration(time.Minute)
	for name, tt := range map[string]struct {
		in   ScaleInput
		want int
	}{
		"85% grows by a quarter":           {steady(scaling(1, 50), 8, 85), 2},
		"15% shrinks by a quarter":         {steady(scaling(1, 50), 8, 15), -2},
		"at least by one":                  {steady(scaling(1, 50), 2, 85), 1},
		"not past max":                     {steady(scaling(1, 9), 8, 85), 1},
		"not at max":                       {steady(scaling(1, 8), 8, 100), 0},
		"not below min":                    {steady(scaling(7, 9), 8, 15), -1},
		"not at min":                       {steady(scaling(8, 9), 8, 0), 0},
		"in between":                       {steady(scaling(1, 50), 8, 50), 0},
		"below min, at any load":           {steady(scaling(3, 9), 1, 10), 2},
		"above max, at any load":           {steady(scaling(1, 3), 5, 100), -2},
		"no more than leaves the load low": {steady(model.Autoscale{Provider: "x", Min: 1, Max: 9, UpAt: 0.6, DownAt: 0.4, Step: 0.75}, 4, 36), -1},
		"what waits counts":                {ScaleInput{Now: noon, Settings: scaling(1, 9), Samples: []LoadSample{{At: noon - 1e15, Nodes: 4, Capacity: 400, Waiting: 350}, {At: noon, Nodes: 4, Capacity: 400}}}, 1},
		"before a whole window":            {ScaleInput{Now: noon, Settings: scaling(1, 9), Samples: []LoadSample{{At: noon - 1e9, Nodes: 4, Capacity: 400, Running: 400}, {At: noon, Nodes: 4, Capacity: 400, Running: 400}}}, 0},
		"nothing known":                    {ScaleInput{Now: noon, Settings: scaling(1, 9)}, 0},
		"up, soon after a change":          {withChange(steady(scaling(1, 50), 8, 85), 2*minute), 0},
		"up, after its cooldown":           {withChange(steady(scaling(1, 50), 8, 85), 3*minute), 2},
		"down, soon after a change":        {withChange(steady(scaling(1, 50), 8, 15), 9*minute), 0},
		"down, after its cooldown":         {withChange(steady(scaling(1, 50), 8, 15), 10*minute), -2},
	} {
		if got := DecideScale(tt.in); got.Delta != tt.want || got.Reason == "" {
			t.Errorf("%s: %+v, want %d", name, got, tt.want)
		}
	}
}

func withChange(in ScaleInput, ago model.Duration) ScaleInput {
	in.LastChange = in.Now.Add(-ago)
	return in
}

// TestScaleProperties: within bounds, in the right direction, by no more than a
// step, and never so that the same load would call for the opposite.
func TestScaleProperties(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		lo := rapid.IntRange(1, 20).Draw(t, "min")
		s := scaling(lo, lo+rapid.IntRange(0, 30).Draw(t, "max"))
		s.DownAt = float64(rapid.IntRange(1, 60).Draw(t, "down")) / 100
		s.UpAt = s.DownAt + float64(rapid.IntRange(1, 60).Draw(t, "gap"))/100
		s.Step = float64(rapid.IntRange(1, 100).Draw(t, "step")) / 100
		nodes := rapid.IntRange(1, 60).Draw(t, "nodes")
		percent := rapid.IntRange(0, 200).Draw(t, "load")
		d := DecideScale(steady(s, nodes, percent))
		load := float64(percent) / 100
		after := nodes + d.Delta
		switch {
		case d.Delta != 0 && (after < s.Min || after > s.Max):
			t.Fatalf("%d nodes, outside of %d to %d", after, s.Min, s.Max)
		case nodes < s.Min || nodes > s.Max:
			if after != min(max(nodes, s.Min), s.Max) {
				t.Fatalf("from %d to %d, bounds %d to %d", nodes, after, s.Min, s.Max)
			}
			return
		case d.Delta > 0 && load < s.UpAt, d.Delta < 0 && load > s.DownAt:
			t.Fatalf("by %d at a load of %.2f", d.Delta, load)
		case max(d.Delta, -d.Delta) > stepOf(nodes, s.Step):
			t.Fatalf("by %d of %d nodes", d.Delta, nodes)
		case d.Delta < 0 && load*float64(nodes)/float64(after) >= s.UpAt:
			t.Fatalf("from %d nodes to %d, which calls for more at a load of %.2f", nodes, after, load)
		}
	})
}

// TestNoFlapping: under load that goes up and down like a square wave, of any
// period, the cluster never shrinks within ten minutes of growing.
func TestNoFlapping(t *testing.T) {
	for _, half := range []time.Duration{10 * time.Second, time.Minute, 2 * time.Minute, 3 * time.Minute, 5 * time.Minute, 10 * time.Minute} {
		s := scaling(2, 20)
		nodes := 4
		in := ScaleInput{Settings: s}
		var changes []model.Time
		var deltas []int
		for at := model.Time(0); at < model.Time(2*time.Hour); at += model.Time(2 * time.Second) {
			weight := 20
			if (time.Duration(at)/half)%2 == 0 {
				weight = 400
			}
			in.Now = noon + at
			in.Samples = trimSamples(append(in.Samples, LoadSample{At: in.Now, Nodes: nodes, Running: min(weight, nodes*100), Waiting: max(0, weight-nodes*100), Capacity: nodes * 100}), in.Now.Add(-s.WithDefaults().Window))
			if d := DecideScale(in); d.Delta != 0 {
				nodes += d.Delta
				in.LastChange = in.Now
				changes, deltas = append(changes, at), append(deltas, d.Delta)
			}
			if nodes < s.Min || nodes > s.Max {
				t.Fatalf("%d nodes", nodes)
			}
		}
		grown := -model.Time(time.Hour)
		for i, at := range changes {
			if deltas[i] > 0 {
				grown = at
			} else if at-grown < model.Time(10*time.Minute) {
				t.Errorf("half a period of %s: grown at %s and shrunk again at %s", half, time.Duration(grown), time.Duration(at))
			}
		}
	}
}
