package fsm

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// unassigned is a character that this version of Go knows nothing of: a later one may take
// it for a letter.
const unassigned = "a\u0378"

// TestNamesByFormat: the log takes names of every script from format 3 on, by their bytes
// alone, and identities stay ASCII.
func TestNamesByFormat(t *testing.T) {
	l := emptyLab(t)
	commands := func(name string) map[string]error {
		register := func(id, name string) error {
			return l.apply(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: id, Name: name}}).Err
		}
		latency := model.ClusterSettings{RegionLatency: []model.RegionLatency{{Regions: [2]string{"a", name}, RTT: 1}}}
		return map[string]error{
			"job":    l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec(name, 0)}}}).Err,
			"node":   register("id", name),
			"pool":   l.apply(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: name, Limit: 1}}}).Err,
			"region": l.apply(model.OpPutSettings, PutSettings{At: l.now, Settings: latency}).Err,
		}
	}
	for format := 1; format <= 2; format++ {
		l.must(model.OpRaiseFormat, RaiseFormat{Format: format})
		for what, err := range commands("数据备份") {
			if want := what != "job"; err == nil || errors.Is(err, model.ErrFormat) != want {
				t.Errorf("format %d, %s: %v", format, what, err)
			}
		}
	}
	l.must(model.OpRaiseFormat, RaiseFormat{Format: 3})
	for _, name := range []string{"数据备份", unassigned} {
		for what, err := range commands(name) {
			if err != nil {
				t.Errorf("%s %+q: %v", what, name, err)
			}
		}
	}
	for _, name := range []string{"", "数/据", "数 据", ".数", "数\x00", "数\xff", strings.Repeat("数", 43)} {
		for what, err := range commands(name) {
			if !errors.Is(err, model.ErrInvalid) {
				t.Errorf("%s %+q: %v", what, name, err)
			}
		}
	}
	if err := l.start("数据备份", "数据"); !errors.Is(err, model.ErrInvalid) {
		t.Errorf("run ID: %v", err)
	}
	if err := l.apply(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "数据", Name: "n"}}).Err; !errors.Is(err, model.ErrInvalid) {
		t.Errorf("node ID: %v", err)
	}
	if model.CheckName(unassigned) == nil {
		t.Errorf("%+q may enter the cluster", unassigned)
	}
}

// TestWideNamesNeedTheirFormat: older programs refuse such a job in their logs, wherever
// the name stands.
func TestWideNamesNeedTheirFormat(t *testing.T) {
	wide := "数据"
	for what, change := range map[string]func(*model.JobSpec){
		"":          func(*model.JobSpec) {},
		"namespace": func(s *model.JobSpec) { s.Namespace = wide },
		"name":      func(s *model.JobSpec) { s.Name = wide },
		"region":    func(s *model.JobSpec) { s.Region = wide },
		"after":     func(s *model.JobSpec) { s.After = []string{wide} },
		"param":     func(s *model.JobSpec) { s.Params = []model.Param{{Name: wide}} },
		"task":      func(s *model.JobSpec) { s.Tasks[0].Name = wide },
		"pool":      func(s *model.JobSpec) { s.Tasks[0].Pools = []model.PoolUse{{Name: wide, Weight: 1}} },
		"items_from": func(s *model.JobSpec) {
			s.Tasks[0].Shards, s.Tasks[0].DependsOn = &model.Shards{ItemsFrom: wide}, []string{wide}
		},
		"reference": func(s *model.JobSpec) { s.Tasks[0].Args = []string{"${node.labels." + wide + "}"} },
	} {
		s := spec("j", 0, task("t"))
		change(&s)
		want := 3
		if what == "" {
			want = model.BaseFormat
		}
		if got := s.Format(); got != want {
			t.Errorf("%s: format %d, want %d", what, got, want)
		}
	}
}

func TestNormaliseNames(t *testing.T) {
	job := func(u string) model.JobSpec {
		m := "M" + u + "ller"
		first, second := task(m), task("b", m)
		first.Args = []string{"Mu\u0308ller ${params." + m + "}"} // what is no name stays as it is
		second.Shards = &model.Shards{ItemsFrom: m}
		second.Pools = []model.PoolUse{{Name: m, Weight: 1}}
		second.Spreads = []model.Spread{{Attribute: "label." + m}}
		s := spec(m, 0, first, second)
		s.Namespace, s.Region, s.After, s.Params = m, m, []string{m}, []model.Param{{Name: m}}
		s.Constraints = []model.Constraint{{Attribute: "zone", Operator: model.OpIn, Values: []string{m}}}
		s.Affinities = []model.Affinity{{Constraint: model.Constraint{Attribute: "zone", Value: m}}}
		return s
	}
	got := job("u\u0308")
	got.NormaliseNames()
	if diff := cmp.Diff(job("\u00fc"), got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestParamVariables(t *testing.T) {
	for name, want := range map[string]string{
		"day_1": "ROTA_PARAM_DAY_1", "日期": "ROTA_PARAM_U65E5U671F", "größe": "ROTA_PARAM_GRU00F6U00DFE",
	} {
		if got := model.ParamVariable(name); got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
	s := spec("j", 0, task("t"))
	s.Params = []model.Param{{Name: "日"}, {Name: "u65e5"}}
	if errs := s.Validate(); len(errs) != 1 || !strings.Contains(errs[0].Error(), "ROTA_PARAM_U65E5") {
		t.Errorf("two params in one variable: %v", errs)
	}
	for _, name := range []string{"日.期", "日-期", "1日", "日 期", "a\u202eb"} {
		s.Params = []model.Param{{Name: name}}
		if errs := s.Validate(); len(errs) != 1 {
			t.Errorf("param %+q: %v", name, errs)
		}
	}
}

// TestASCIINamesAreAsBefore: for them all the rules say the same.
func TestASCIINamesAreAsBefore(t *testing.T) {
	for a := range rune(128) {
		for b := range rune(128) {
			for _, name := range []string{string(a), string(a) + string(b)} {
				before := model.CheckID(name) == nil
				if (model.CheckName(name) == nil) != before || (model.CheckLoggedName(name) == nil) != before {
					t.Errorf("%q: before %t, now %v, in the log %v", name, before, model.CheckName(name), model.CheckLoggedName(name))
				}
			}
		}
	}
}
