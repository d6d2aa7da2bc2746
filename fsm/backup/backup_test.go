package backup

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

var chunks = []*Chunk{
	{Range: model.LogRange{Cluster: "c", After: 1, Last: 5}, Partial: true, Counts: Counts{Runs: 2, Oldest: 30, Newest: 40}, Records: []byte("first")},
	{Range: model.LogRange{Cluster: "c", After: 5, Last: 9}, Continues: true, Counts: Counts{Runs: 1, Outcomes: 3, Oldest: 20, Newest: 20}, Records: []byte("second")},
}

func encode(t testing.TB, archive *Archive, chunks []*Chunk) []byte {
	var data bytes.Buffer
	w, err := NewWriter(&data, model.BackupHeader{}, archive)
	if err != nil {
		t.Fatal(err)
	}
	_, err = io.WriteString(w, "state")
	for _, c := range chunks {
		err = errors.Join(err, w.Add(c))
	}
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	return data.Bytes()
}

type content struct {
	State   string
	Chunks  []*Chunk
	Summary *Summary
}

func decode(data []byte, parts Parts) (c content, err error) {
	r, err := NewReader(bytes.NewReader(data), parts)
	if err != nil {
		return c, err
	}
	if r.Archive == nil {
		return c, ErrNewer
	}
	state, err := io.ReadAll(r)
	if err != nil {
		return c, err
	}
	err = r.EachChunk(func(chunk *Chunk) error {
		c.Chunks = append(c.Chunks, chunk)
		return nil
	})
	c.State, c.Summary = string(state), r.Summary()
	return c, err
}

// scheduled returns a backup with one part, and the content of that part's file, which has grown since.
func scheduled(t *testing.T) (data, file []byte, size int) {
	var part bytes.Buffer
	for _, c := range chunks {
		if err := WriteChunk(&part, c); err != nil {
			t.Fatal(err)
		}
	}
	size = part.Len()
	part.WriteString("later")
	return encode(t, &Archive{Parts: []Part{{File: "a/1", Size: int64(size), Range: model.LogRange{Cluster: "c", After: 1, Last: 9}}}}, nil), part.Bytes(), size
}

func TestAScheduledBackupJoinsItsParts(t *testing.T) {
	data, file, _ := scheduled(t)
	r, err := NewReader(bytes.NewReader(data), Parts{Dir: fstest.MapFS{"a/1": {Data: file}}})
	if err != nil {
		t.Fatal(err)
	}
	var joined bytes.Buffer
	if err := Join(&joined, r); err != nil {
		t.Fatal(err)
	}
	got, err := decode(joined.Bytes(), Parts{})
	want := content{"state", chunks, &Summary{Counts: Counts{Runs: 3, Outcomes: 3, Oldest: 20, Newest: 40}}}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("error %v (-want +got):\n%s", err, diff)
	}
}

func TestEveryDamageIsFound(t *testing.T) {
	whole := encode(t, &Archive{}, chunks)
	for i := range whole {
		changed := bytes.Clone(whole)
		changed[i] ^= 0x41
		if _, err := decode(changed, Parts{}); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("byte %d changed: %v", i, err)
		}
		if _, err := decode(whole[:i], Parts{}); i > 0 && !errors.Is(err, ErrTruncated) {
			t.Errorf("truncated to %d bytes: %v", i, err)
		}
	}
}

func TestEveryDamageOfAPartIsFound(t *testing.T) {
	data, file, size := scheduled(t)
	var other bytes.Buffer
	for _, c := range chunks {
		foreign := *c
		foreign.Range.Cluster = "d"
		if err := WriteChunk(&other, &foreign); err != nil {
			t.Fatal(err)
		}
	}
	dirs := []fstest.MapFS{{}, {"a/1": {Data: other.Bytes()}}}
	for i := range size {
		changed := bytes.Clone(file)
		changed[i] ^= 0x41
		dirs = append(dirs, fstest.MapFS{"a/1": {Data: changed}}, fstest.MapFS{"a/1": {Data: file[:i]}})
	}
	for i, dir := range dirs {
		if _, err := decode(data, Parts{Dir: dir}); !errors.Is(err, ErrPartUnusable) {
			t.Errorf("case %d: %v", i, err)
		}
		if got, err := decode(data, Parts{Dir: dir, Optional: true}); err != nil || len(got.Summary.Unread) != 1 {
			t.Errorf("case %d, optional: %+v, %v", i, got, err)
		}
	}
	if _, err := decode(data, Parts{}); !errors.Is(err, ErrPartUnusable) {
		t.Errorf("without a directory: %v", err)
	}
}

// FuzzBody puts arbitrary bytes into an intact envelope, and into a part.
func FuzzBody(f *testing.F) {
	envelope, err := NewDecoder(bytes.NewReader(encode(f, &Archive{Parts: []Part{{File: "a", Size: 9}}}, chunks)))
	if err != nil {
		f.Fatal(err)
	}
	body, _ := io.ReadAll(envelope)
	f.Add(body)
	f.Add([]byte("A\xff\xff\xff\xff"))
	f.Fuzz(func(t *testing.T, body []byte) {
		var data bytes.Buffer
		e, _ := NewEncoder(&data, model.BackupHeader{Version: ArchiveVersion})
		_, _ = e.Write(body)
		_ = e.Close()
		if _, err := decode(data.Bytes(), Parts{Dir: fstest.MapFS{"a": {Data: body}}}); err != nil && !errors.Is(err, model.ErrInvalid) {
			t.Errorf("the error does not blame the content: %v", err)
		}
	})
}
