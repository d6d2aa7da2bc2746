package cli

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
)

// openTerminal returns both ends of a terminal: ours, where what is shown can be read, and that
// of a command. In a container it may have no size, which is 0.
func openTerminal(t *testing.T, width uint16) (ours, commands *os.File) {
	t.Helper()
	ours, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skipf("no terminals here: %v", err)
	}
	t.Cleanup(func() { ours.Close() })
	fd := int(ours.Fd())
	number, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	if err == nil {
		err = unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0)
	}
	if err == nil {
		err = unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: 24, Col: width})
	}
	if err != nil {
		t.Fatal(err)
	}
	if commands, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|unix.O_NOCTTY, 0); err != nil {
		t.Fatal(err)
	}
	return ours, commands
}

// shown runs a command on a terminal and returns what that gets.
func shown(t *testing.T, width uint16, args ...string) string {
	t.Helper()
	return shownUntil(t, app.ExitDone, width, args...)
}

// shownUntil is shown for a command that ends with that exit code.
func shownUntil(t *testing.T, want int, width uint16, args ...string) string {
	t.Helper()
	return onTerminal(t, width, func(terminal io.Writer) {
		if code := Main(t.Context(), newRoot(), args, strings.NewReader(""), terminal, io.Discard, errAgentUsage); code != want {
			t.Errorf("rota %s: exit code %d, want %d", strings.Join(args, " "), code, want)
		}
	})
}

// shownWithNotes is like shown, but includes standard error.
func shownWithNotes(t *testing.T, width uint16, args ...string) string {
	t.Helper()
	return onTerminal(t, width, func(terminal io.Writer) {
		Main(t.Context(), newRoot(), args, strings.NewReader(""), terminal, terminal)
	})
}

// onTerminal calls write with a terminal of the given width, and returns its output.
func onTerminal(t *testing.T, width uint16, write func(terminal io.Writer)) string {
	t.Helper()
	ours, commands := openTerminal(t, width)
	text := make(chan string)
	go func() {
		b, _ := io.ReadAll(ours) // ends with an error, once the other end is closed
		text <- string(b)
	}()
	write(commands)
	commands.Close()
	return strings.ReplaceAll(<-text, "\r\n", "\n")
}

// TestOutputOnATerminal: what a job has written cannot make the reader's terminal do things. What
// is no terminal gets every byte.
func TestOutputOnATerminal(t *testing.T) {
	const written, clean = "\x1b]52;c;cm0=\x07\x1b[32mok\x1b[0m\x1b[1A\x1b[2K\n", "\x1b[32mok\x1b[0m\n\x1b[0m"
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "")
	run := stateOf(model.RunSucceeded, true)
	run.Tasks[0].Items[0].Current.EndedAt = at(0)
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + waitingID: answer(200, run),
		"POST /v1/jobs/nightly/run": answer(201, run.Run),
		"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, written)
		},
	})
	for _, command := range [][]string{{"logs", waitingID}, {"logs", "-f", waitingID}, {"run", "--follow", "-q", "nightly"}} {
		if got := shown(t, 0, command...); got != "ok\n" {
			t.Errorf("%q shows %q on a terminal that says nothing of itself, want %q", command, got, "ok\n")
		}
		if got := shown(t, 80, command...); got != clean {
			t.Errorf("%q shows %q, want %q", command, got, clean)
		}
		if got := shown(t, 80, append(command, "--raw")...); got != written {
			t.Errorf("%q --raw shows %q, want %q", command, got, written)
		}
		if got := execute(t.Context(), "", command...); got.stdout != written {
			t.Errorf("%q writes %q into a pipe, want %q", command, got.stdout, written)
		}
	}
}
