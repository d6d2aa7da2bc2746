package fsm_test

import (
	"math"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestSourcesNeedTheirFormat(t *testing.T) {
	for _, format := range []int{model.FeatureCauses.Format() - 1, model.FeatureCauses.Format()} {
		s := fsmtest.NewOf(t, format)
		s.Do(model.OpPutJobs, model.PutJobs{At: 1, Jobs: []model.PutJob{{Spec: fsmtest.Spec("a"), Source: &model.JobSource{File: "a.hcl"}}}})
		if source := s.Store.Read().Version(fsmtest.Key("a"), 1).Source; (source != nil) != (format == model.FeatureCauses.Format()) {
			t.Errorf("format %d keeps %v", format, source)
		}
	}
}

func TestSourcesFitTheirRoom(t *testing.T) {
	long := strings.Repeat("é", model.MaxSourceText/2)
	sources := []model.JobSource{{Text: long + "x"}, {File: long + "x", Text: long, RollbackOf: math.MaxUint64}, {File: "a", Text: "b"}}
	for room, texts := range map[int]int{-1: 0, 40: 0, 300: 0, 1000: 1, len(long) + 300: 1, len(long) + 400: 2, 1 << 30: 2} {
		put := model.PutJobs{Jobs: make([]model.PutJob, len(sources))}
		bare := model.EntryBytes(put)
		for i, s := range model.FitSources(sources, room) {
			if texts -= min(len(s.Text), 1); s != (model.JobSource{}) {
				put.Jobs[i].Source = &s
			}
		}
		if grown := model.EntryBytes(put) - bare; grown > max(room, 0) || texts != 0 {
			t.Errorf("room for %d bytes: %d are taken, %d texts are missing", room, grown, texts)
		}
	}
}
