package archive

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

var recordFile = flag.Bool("record", false, "have TestRecordFile or TestRecordBackup add the current format to testdata")

// recordedRows is the number of records in each recorded file.
const recordedRows = 120

// TestOldFiles opens a file of each format, as the version that released the format wrote it. The files and their
// listings in testdata never change.
func TestOldFiles(t *testing.T) {
	for format := 1; format <= fileFormat; format++ {
		t.Run(fmt.Sprint("format ", format), func(t *testing.T) {
			s, want := openRecorded(t, filepath.Join("testdata", fmt.Sprint("format", format)))
			s.verify(t.Context(), s.current()[0].file)
			s.wantListing("the recorded file", want)

			joined := newServer(t, nil)
			joined.skipTo(since + recordedRows)
			joined.fillFrom(s.peer("recorded"))
			joined.wantListing("a server that has fetched the records", want)

			before, _ := s.runs()
			added := runAt(since+recordedRows+2, jobs[0], model.RunFailed)
			s.write(added)
			after, loss := s.runs()
			if diff := cmp.Diff(append([]string{added.Run.ID}, before...), after); diff != "" || loss != (Loss{}) {
				t.Errorf("after another write: loss %+v, runs (-want +got):\n%s", loss, diff)
			}
		})
	}
}

// TestRecordFile records a file of the current format for TestOldFiles. Run it with -record at the commit that releases
// a format. Without the flag, it writes to a temporary directory.
func TestRecordFile(t *testing.T) {
	dir := t.TempDir()
	if *recordFile {
		dir = "testdata"
	}
	name := filepath.Join(dir, fmt.Sprint("format", fileFormat))
	s := newServer(t, nil)
	s.write(randomRecords(newRNG(1), since, recordedRows)...)
	listing, path := s.listing(), s.current()[0].path
	s.close(context.Background())
	data, err := os.ReadFile(path)
	s.open() // the cleanup closes it
	if err != nil {
		t.Fatal(err)
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, err = z.Write(data)
	err = errors.Join(err, z.Close(), writeNew(name+".db.gz", packed.Bytes()), writeNew(name+".txt", []byte(listing)))
	if err != nil {
		t.Fatal(err)
	}
	reopened, _ := openRecorded(t, name)
	reopened.wantListing("the new file", listing)
}

// writeNew fails if the file exists, because a recording never changes.
func writeNew(path string, data []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	return errors.Join(err, f.Close())
}

// openRecorded returns a server with a copy of a recorded file, and the listing that was recorded with it.
func openRecorded(t *testing.T, name string) (s *server, listing string) {
	t.Helper()
	packed, err := os.ReadFile(name + ".db.gz")
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	data, err := io.ReadAll(z)
	text, textErr := os.ReadFile(name + ".txt")
	if err := errors.Join(err, textErr); err != nil {
		t.Fatal(err)
	}
	s = newServer(t, func(cfg *Config) { writeFile(t, filepath.Join(cfg.Dir, "recorded"+fileSuffix), data) })
	s.skipTo(since + recordedRows)
	if s.Err() != nil || len(s.current()) != 1 {
		t.Fatalf("opening %s: error %v, damaged files %v", name, s.Err(), s.pathsWith(damagedSuffix))
	}
	return s, string(text)
}

func (s *server) wantListing(what, want string) {
	s.t.Helper()
	if diff := cmp.Diff(want, s.listing()); diff != "" {
		s.t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

// listing reads the archive in ways that together use every bucket of a file, and describes the results.
func (s *server) listing() string {
	var out strings.Builder
	r := s.reader()
	r.ScanRuns(r.Jobs(), model.Range{}, model.Range{}, nil, func(e *Entry) bool {
		fmt.Fprintf(&out, "entry %s of %s: class %d at %d", e.RunID, e.Job, e.Class(), e.Times)
		for task := range e.Tasks() {
			fmt.Fprintf(&out, ", task %s %s after %d", task.Name, task.State, task.Took)
		}
		fmt.Fprintln(&out)
		return true
	})
	runs, _ := r.Runs(jobs, &catalog.RunQuery{}, 0, recordedRows)
	for _, id := range idsOf(runs) {
		for _, record := range r.Load(r.Find(id), true) {
			run := record.Run
			fmt.Fprintf(&out, "run %s: %s %q, %s by %s on %s with %s, task %s, named %s in its version, output %q\n", run.ID, run.State, run.Reason, run.Trigger,
				run.StartedBy, run.Nodes, run.Params, record.Tasks[0].State, record.Version.Spec().Tasks[0].Name, record.Shards[0].Current.Tail)
		}
	}
	for i, q := range []catalog.RunQuery{
		{States: []model.RunState{model.RunFailed}}, {Node: "n1"}, {StartedBy: "user1"}, {Params: map[string]string{"customer": "3"}},
		{Range: model.Range{From: timeOf(70), To: timeOf(100)}, By: catalog.Ended},
	} {
		matching, _ := r.Runs(jobs, &q, 0, recordedRows)
		fmt.Fprintf(&out, "filter %d: %s\n", i, idsOf(matching))
	}
	for _, f := range r.Fires(jobs, &catalog.FireQuery{}, 0, recordedRows) {
		fmt.Fprintf(&out, "outcome of %s at %d until %d: %d %s %q %q\n", f.JobKey(), f.ScheduledAt, f.Until, f.Count, f.Outcome, f.Result, f.Reason)
	}
	rows, _ := r.Audit(0, 0, math.MaxUint64, recordedRows, func(*model.AuditRow) bool { return true })
	for _, row := range rows {
		fmt.Fprintf(&out, "audit row %d of %s at %d\n", row.Seq, row.Namespaces, row.At)
	}
	fmt.Fprintln(&out, "complete:", r.Loss() == Loss{})
	return out.String()
}
