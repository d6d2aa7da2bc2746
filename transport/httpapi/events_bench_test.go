package httpapi

import (
	"bufio"
	"fmt"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// BenchmarkEventDelay measures the time from a change to its event, among 100,000 jobs. Each change
// follows the event before it at once, which is the worst moment.
func BenchmarkEventDelay(b *testing.B) {
	w := newWorld(b)
	for batch := range 100 {
		put := &model.PutJobs{At: start}
		for i := range 1000 {
			put.Jobs = append(put.Jobs, model.PutJob{Spec: spec(fmt.Sprintf("j%d-%d", batch, i))})
		}
		w.must(model.OpPutJobs, put)
	}
	server := httptest.NewServer(New(w.api.cfg))
	defer server.Close()
	resp, err := server.Client().Get(server.URL + "/v1/events")
	if err != nil {
		b.Fatal(err)
	}
	defer resp.Body.Close()
	lines := bufio.NewScanner(resp.Body)
	var delays []time.Duration
	for b.Loop() {
		began := time.Now()
		w.must(model.OpSetPaused, &fsm.SetPaused{At: start, Job: key("j0-0"), Paused: len(delays)%2 == 0})
		for lines.Scan() && !strings.HasPrefix(lines.Text(), "data:") {
		}
		delays = append(delays, time.Since(began))
	}
	slices.Sort(delays)
	b.ReportMetric(delays[len(delays)/2].Seconds()*1e3, "median-ms")
	b.ReportMetric(delays[len(delays)-1].Seconds()*1e3, "worst-ms")
}
