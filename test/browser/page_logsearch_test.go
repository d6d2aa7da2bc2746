package browser

import (
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestLogSearch finds a line far from the part of the log that the browser has read, and shows it in place.
func TestLogSearch(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.apply(`job "loud" {
		task "main" {
			driver  = "shell"
			command = "seq 1 100000; echo 'row 7: <b>Bad</b> value (x)'; seq 100001 200000"
		}
	}`)
	tab := s.tab(t, "/ui/runs/"+s.start("loud"))
	tab.WaitText(".lines", "200000")
	tab.Click(".log input")
	tab.Type("bad</b> VALUE (")
	tab.WaitText(".matches", "Matching lines: 1")
	if got := tab.Text(".matches mark"); got != "Bad</b> value (" {
		t.Errorf("the marked text is %q", got)
	}
	tab.Click(".matches button")
	tab.WaitText(".lines [aria-current]", "row 7: <b>Bad</b> value (x)")
	tab.WaitText(".lines", "100001")
	if faults := tab.Axe(); len(faults) > 0 {
		t.Error(faults)
	}
	tab.Screenshot(filepath.Join(t.ArtifactDir(), "search.png"), false)
}
