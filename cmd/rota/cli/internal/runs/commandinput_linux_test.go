package runs

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestInputThatWouldBeDroppedIsRefusedAndLeftUnread(t *testing.T) {
	socket := func() (*os.File, *os.File, error) {
		fds, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
		return os.NewFile(uintptr(fds[0]), "r"), os.NewFile(uintptr(fds[1]), "w"), err
	}
	file := func() (*os.File, *os.File, error) {
		w, errCreate := os.Create(filepath.Join(t.TempDir(), "input"))
		r, errOpen := os.Open(w.Name())
		return r, w, errors.Join(errCreate, errOpen)
	}
	for name, tt := range map[string]struct {
		open   func() (r, w *os.File, err error)
		text   string
		isOpen bool
		want   error
	}{
		"pipe with data":   {os.Pipe, "a\n", false, errInputWaits},
		"slow pipe":        {os.Pipe, "", true, errInputOpen},
		"ended pipe":       {os.Pipe, "", false, nil},
		"socket with data": {socket, "a\n", true, errInputWaits},
		"idle socket":      {socket, "", true, errInputOpen},
		"ended socket":     {socket, "", false, nil},
		"file":             {file, "a\n", false, errInputWaits},
		"empty file":       {file, "", false, nil},
	} {
		r, w, err := tt.open()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.WriteString(tt.text); err != nil {
			t.Fatal(err)
		}
		if !tt.isOpen {
			_ = w.Close()
		}
		if err := checkNoInput(r); !errors.Is(err, tt.want) {
			t.Errorf("%s: got %v, want %v", name, err, tt.want)
		}
		_ = w.Close()
		if left, _ := io.ReadAll(r); string(left) != tt.text {
			t.Errorf("%s: %q is left", name, left)
		}
		_ = r.Close()
	}
	null, err := os.Open(os.DevNull)
	if err := errors.Join(err, checkNoInput(null), null.Close()); err != nil {
		t.Errorf("%s: %v", os.DevNull, err)
	}
}

func TestInputIsPassedOnUnchangedOrRefused(t *testing.T) {
	for text, problem := range map[string]string{
		"\ufeffa\r\n\x00":                          "",
		strings.Repeat("x", api.MaxCommandInput):   "",
		strings.Repeat("x", api.MaxCommandInput+1): "more than the 512",
		"caf\xe9": "base64",
	} {
		cmd := &cobra.Command{}
		cmd.SetContext(t.Context())
		cmd.SetIn(strings.NewReader(text))
		got, err := inputOfCommand(cmd, true)
		if problem == "" && got != text || problem != "" && (err == nil || !strings.Contains(err.Error(), problem)) {
			t.Errorf("%.20q: got %.20q, %v", text, got, err)
		}
	}
}
