package runs

import (
	"bufio"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// withEachRefusal runs a test in virtual time, once for each way in which a server refuses too many requests.
func withEachRefusal(t *testing.T, test func(t *testing.T, refusal http.HandlerFunc)) {
	for code, status := range map[string]int{api.CodeBusy: http.StatusServiceUnavailable, api.CodeRateLimited: http.StatusTooManyRequests} {
		t.Run(code, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, refuse(status, code, "too many")) })
		})
	}
}

// inMemoryClient returns a client whose requests reach the handler without a network.
func inMemoryClient(t *testing.T, handler http.HandlerFunc) *api.Client {
	transport := httptest.NewTestServer(t, handler).Client().Transport.(*http.Transport)
	client, err := api.NewClientOver("http://127.0.0.1:80", transport.DialContext)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

// refuseFor returns a handler that refuses all requests for some time, and then responds.
func refuseFor(d time.Duration, refusal, response http.HandlerFunc) http.HandlerFunc {
	until := time.Now().Add(d)
	return func(w http.ResponseWriter, r *http.Request) {
		if time.Now().Before(until) {
			refusal(w, r)
		} else {
			response(w, r)
		}
	}
}

// oneMatch is the first of two parts of a search if size is 2, and the only part if it is 1.
func oneMatch(size int64) http.HandlerFunc {
	return answer(http.StatusOK, api.LogLines{Lines: []api.LogLine{{Text: "match\n"}}, Streams: []api.LogRange{{Stream: "stdout", Next: 1, Size: size}}})
}

// searchInTurn searches some attempts one after the other, and returns what that prints.
func searchInTurn(t *testing.T, handler http.HandlerFunc, attempts int) (out string, incomplete bool) {
	var text strings.Builder
	s := &logSearch{logOptions: &logOptions{}, client: inMemoryClient(t, handler), out: bufio.NewWriter(&text), notes: t.Output()}
	for range attempts {
		search := &attemptSearch{attempt: attempt{ref: model.AttemptRef{RunID: waitingID}}, lines: make(chan api.LogLine, searchAhead)}
		go s.run(t.Context(), search)
		if err := s.print(t.Context(), search); err != nil {
			t.Fatal(err)
		}
	}
	return text.String(), s.incomplete
}

func TestThrottledSearchIsRepeated(t *testing.T) {
	withEachRefusal(t, func(t *testing.T, refusal http.HandlerFunc) {
		if out, incomplete := searchInTurn(t, refuseFor(app.RetryTimeout/2, refusal, oneMatch(1)), 1); out != "match\n" || incomplete {
			t.Errorf("got %q, incomplete: %t", out, incomplete)
		}
	})
}

func TestThrottledSearchRepeatsNoLine(t *testing.T) {
	withEachRefusal(t, func(t *testing.T, refusal http.HandlerFunc) {
		out, incomplete := searchInTurn(t, func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Get("stdout_offset") == "1" {
				refusal(w, r)
			} else {
				oneMatch(2)(w, r)
			}
		}, 1)
		if out != "match\n" || !incomplete {
			t.Errorf("got %q, incomplete: %t", out, incomplete)
		}
	})
}

func TestThrottledSearchesShareOneTimeout(t *testing.T) {
	withEachRefusal(t, func(t *testing.T, refusal http.HandlerFunc) {
		start := time.Now()
		if _, incomplete := searchInTurn(t, refusal, 3); !incomplete || time.Since(start) > 2*app.RetryTimeout {
			t.Errorf("after %s, incomplete: %t", time.Since(start), incomplete)
		}
	})
}

func TestThrottledReadsAreRepeated(t *testing.T) {
	ended := attempt{ref: model.AttemptRef{RunID: waitingID}, ended: true}
	reads := map[string]func(*testing.T, *api.Client) error{
		"output": func(t *testing.T, client *api.Client) error {
			body, err := (&follower{client: client, notes: t.Output(), now: time.Now}).open(t.Context(), ended, api.LogQuery{}, nil)
			if err != nil {
				return err
			}
			return body.Close()
		},
		"followed run": func(t *testing.T, client *api.Client) error {
			_, _, err := readRun(t.Context(), client, waitingID, api.RunPart{}, api.Read{})
			return err
		},
		"searched run": func(t *testing.T, client *api.Client) error {
			return (&logSearch{client: client}).start(t.Context(), []string{waitingID}, false, nil)
		},
	}
	for name, read := range reads {
		t.Run(name, func(t *testing.T) {
			withEachRefusal(t, func(t *testing.T, refusal http.HandlerFunc) {
				if err := read(t, inMemoryClient(t, refuseFor(app.RetryTimeout/2, refusal, answer(http.StatusOK, api.Run{})))); err != nil {
					t.Errorf("after a temporary refusal: %v", err)
				}
				if err := read(t, inMemoryClient(t, refusal)); err == nil {
					t.Error("a lasting refusal is not reported")
				}
			})
		})
	}
}

func TestAWaitForAStreamNamesTheLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		refusal := refuse(http.StatusServiceUnavailable, api.CodeBusy, "a server reads at most 32 from one worker")
		var notes strings.Builder
		f := &follower{client: inMemoryClient(t, refuseFor(app.RetryTimeout/2, refusal, answer(http.StatusOK, ""))), notes: &notes, now: time.Now}
		body, err := f.open(t.Context(), attempt{ref: model.AttemptRef{RunID: waitingID}}, api.LogQuery{Follow: true}, nil)
		if err != nil {
			t.Fatal(err)
		}
		body.Close()
		if strings.Count(notes.String(), "at most 32 from one worker") != 1 {
			t.Errorf("the notes are %q", &notes)
		}
	})
}
