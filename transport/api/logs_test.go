package api_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// sendLog answers with chunks, and breaks the answer off if it is not to look whole.
func sendLog(w http.ResponseWriter, whole bool, chunks ...api.LogChunk) {
	w.Header().Set("Content-Type", api.ChunkType)
	w.WriteHeader(http.StatusOK)
	for _, c := range chunks {
		_ = json.NewEncoder(w).Encode(c)
	}
	_ = http.NewResponseController(w).Flush()
	if !whole {
		panic(http.ErrAbortHandler)
	}
}

func out(offset int64, text string) api.LogChunk {
	return api.LogChunk{Stream: "stdout", Offset: offset, Data: []byte(text)}
}

// TestLogsResume: over breaks, an agent that starts, and one that does not know
// offsets, every byte comes once.
func TestLogsResume(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		c := newPipeClient(t, func(w http.ResponseWriter, r *http.Request) {
			n := calls.Add(1)
			if got, want := r.URL.RawQuery, []string{"", "stdout_offset=4", "stdout_offset=4", "stderr_offset=2&stdout_offset=8"}[n-1]; got != want {
				t.Errorf("call %d: query %q, want %q", n, got, want)
			}
			switch n {
			case 1:
				sendLog(w, false, out(0, "one\n"))
			case 2:
				w.WriteHeader(http.StatusServiceUnavailable)
			case 3:
				sendLog(w, false, out(4, "two\n"), api.LogChunk{Stream: "stderr", Data: []byte("!\n")})
			case 4:
				sendLog(w, true, out(0, "one\ntwo\nth"), out(10, "ree\n"))
			}
		})
		log, err := c.Logs(t.Context(), "01A", api.LogQuery{})
		if err != nil {
			t.Fatal(err)
		}
		defer log.Close()
		if text, err := io.ReadAll(log); err != nil || string(text) != "one\ntwo\n!\nthree\n" {
			t.Errorf("%q, %v", text, err)
		}
	})
}

// TestLogsStayWithTheirAttempt: who asked for the newest goes on with that one, though
// there is a newer one after the break.
func TestLogsStayWithTheirAttempt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		c := newPipeClient(t, func(w http.ResponseWriter, r *http.Request) {
			n := calls.Add(1)
			attempt := r.URL.Query().Get("attempt")
			if attempt == "" {
				attempt = strconv.FormatInt(n, 10) // the newest
			}
			w.Header().Set(api.HeaderLogAttempt, attempt)
			switch {
			case n == 1:
				sendLog(w, false, out(0, "one\n"))
			case attempt == "1":
				sendLog(w, true, out(4, "failed\n"))
			default:
				sendLog(w, true, out(4, "of another attempt\n"))
			}
		})
		log, err := c.Logs(t.Context(), "01A", api.LogQuery{Follow: true})
		if err != nil {
			t.Fatal(err)
		}
		defer log.Close()
		if text, err := io.ReadAll(log); err != nil || string(text) != "one\nfailed\n" {
			t.Errorf("%q, %v", text, err)
		}
	})
}

// TestLogsResumeBeforeOutput: what was written while the connection was broken comes,
// though there was nothing before, and only the end of what there was is asked for.
func TestLogsResumeBeforeOutput(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		c := newPipeClient(t, func(w http.ResponseWriter, r *http.Request) {
			if calls.Add(1) == 1 {
				sendLog(w, false, out(0, ""), api.LogChunk{Stream: "stderr", Offset: 70})
			}
			q := r.URL.Query()
			if q.Get("stdout_offset") != "0" || q.Get("stderr_offset") != "70" {
				t.Errorf("resumed with %s", r.URL.RawQuery)
			}
			sendLog(w, true, out(0, ""), out(0, "a long line\n"))
		})
		log, err := c.Logs(t.Context(), "01A", api.LogQuery{Follow: true, Tail: 5})
		if err != nil {
			t.Fatal(err)
		}
		defer log.Close()
		if text, err := io.ReadAll(log); err != nil || string(text) != "a long line\n" {
			t.Errorf("%q, %v", text, err)
		}
	})
}

// TestLogsWithGaps: who reads more slowly than the node removes output gets all that there
// is, and learns at the end what is missing. What was gone before is not.
func TestLogsWithGaps(t *testing.T) {
	c := newClient(t, func(w http.ResponseWriter, _ *http.Request) {
		sendLog(w, true, out(100, ""), out(100, "one\n"), out(204, "two\n"), out(210, "three\n"))
	})
	log, err := c.Logs(t.Context(), "01A", api.LogQuery{Follow: true})
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	text, err := io.ReadAll(log)
	if !errors.Is(err, api.ErrLogCut) || !strings.Contains(err.Error(), "102 bytes of stdout between byte 104 and byte 210") ||
		string(text) != "one\ntwo\nthree\n" {
		t.Errorf("%q, %v", text, err)
	}
}

// TestLogsThatBecomeText: nothing has come yet when the node with the log is lost.
func TestLogsThatBecomeText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		c := newPipeClient(t, func(w http.ResponseWriter, _ *http.Request) {
			if calls.Add(1) == 1 {
				sendLog(w, false, out(0, ""))
			}
			fmt.Fprint(w, "the end\n")
		})
		log, err := c.Logs(t.Context(), "01A", api.LogQuery{})
		if err != nil {
			t.Fatal(err)
		}
		defer log.Close()
		if text, err := io.ReadAll(log); err != nil || string(text) != "the end\n" {
			t.Errorf("%q, %v", text, err)
		}
	})
}

// TestLogsThatCannotBeResumed end with an error, never as if they were whole.
func TestLogsThatCannotBeResumed(t *testing.T) {
	plain := func(w http.ResponseWriter) {
		fmt.Fprint(w, "one\n")
		_ = http.NewResponseController(w).Flush()
	}
	cutAtOnce := func(w http.ResponseWriter) { sendLog(w, false, out(4, "")) }
	for name, answers := range map[string][]func(http.ResponseWriter){
		"it breaks again and again": {func(w http.ResponseWriter) { sendLog(w, false, out(0, "one\n")) }, cutAtOnce, cutAtOnce, cutAtOnce, cutAtOnce, cutAtOnce, cutAtOnce},
		"an older agent":            {func(w http.ResponseWriter) { plain(w); panic(http.ErrAbortHandler) }},
		"only the end is left":      {func(w http.ResponseWriter) { sendLog(w, false, out(0, "one\n")) }, plain, plain, plain, plain, plain, plain},
		"only the end was left": {func(w http.ResponseWriter) {
			w.Header().Set("X-Rota-Log-Source", "tail")
			fmt.Fprint(w, strings.Repeat("x", model.MaxTail-4)+"one\n")
		}},
		"it was removed": {
			func(w http.ResponseWriter) { sendLog(w, false, out(0, "one\n")) },
			func(w http.ResponseWriter) { w.WriteHeader(http.StatusNotFound) },
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var calls atomic.Int64
				c := newPipeClient(t, func(w http.ResponseWriter, _ *http.Request) { answers[calls.Add(1)-1](w) })
				*field[time.Duration](c, "resumeFor") = 600 * time.Millisecond
				log, err := c.Logs(t.Context(), "01A", api.LogQuery{})
				if err != nil {
					t.Fatal(err)
				}
				defer log.Close()
				if text, err := io.ReadAll(log); !errors.Is(err, api.ErrLogCut) || !strings.HasSuffix(string(text), "one\n") {
					t.Errorf("%q, %v", text, err)
				}
			})
		})
	}
}

// TestLogsThatWereNotStored: the error behind the output says why it is not whole.
func TestLogsThatWereNotStored(t *testing.T) {
	const why = "its node could not store all of it: disk full"
	for name, answer := range map[string]http.HandlerFunc{
		"a part": func(w http.ResponseWriter, _ *http.Request) {
			sendLog(w, true, out(0, "one\n"), api.LogChunk{Stream: "stdout", Missing: why})
		},
		"its end": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("X-Rota-Log-Source", "tail")
			w.Header().Set(api.HeaderLogMissing, why)
			fmt.Fprint(w, strings.Repeat("x", model.MaxTail-7)+"one\n") // less the rest of a character
		},
	} {
		t.Run(name, func(t *testing.T) {
			log, err := newClient(t, answer).Logs(t.Context(), "01A", api.LogQuery{})
			if err != nil {
				t.Fatal(err)
			}
			defer log.Close()
			text, err := io.ReadAll(log)
			if !errors.Is(err, api.ErrLogCut) || !strings.Contains(err.Error(), why) || !strings.HasSuffix(string(text), "one\n") {
				t.Errorf("%q, %v", text, err)
			}
		})
	}
}
