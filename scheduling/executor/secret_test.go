package executor

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// TestSecretInTheEnvironment: of the job's own namespace.
func TestSecretInTheEnvironment(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a", task: model.Task{Env: map[string]string{"DB": "pass=${secrets.db}"}}})
		r.after(2 * time.Second)
		r.procs.mu.Lock()
		defer r.procs.mu.Unlock()
		if env := r.procs.requests[ref.String()].Env; !slices.Contains(env, "DB=pass=s3cret-default-db") {
			t.Errorf("environment %q", env)
		}
	})
}

// TestSecretOfAContainer: podman has it neither as an argument nor among its own variables.
func TestSecretOfAContainer(t *testing.T) {
	bubble(t, func(r *rig) {
		task := model.Task{Env: map[string]string{"DB": "${secrets.db}"}, Container: &model.Container{Image: "alpine"}}
		ref := r.fire(job{name: "a", driver: model.DriverPodman, task: task})
		r.after(2 * time.Second)
		r.procs.mu.Lock()
		defer r.procs.mu.Unlock()
		req := r.procs.requests[ref.String()]
		if req.Container == nil || !slices.Contains(req.Container.Env, "DB=s3cret-default-db") || strings.Contains(fmt.Sprint(req.Argv, req.Env), "s3cret") {
			t.Errorf("%+v in %+v", req.Container, req)
		}
	})
}

// TestASecretThatIsMissing fails the attempt, with the reason, and takes the pauses of its retries.
func TestASecretThatIsMissing(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a", task: model.Task{Env: map[string]string{"DB": "${secrets.none}"}, Retry: model.Retry{Attempts: 1000}}})
		r.after(2 * time.Second)
		r.wantIdle(ref)
		s := r.shard(ref.RunID)
		if s.State != model.ShardPending || s.Tries != 1 || s.NotBefore <= r.clock.Now() {
			t.Errorf("%s after %d tries, the next at %s", s.State, s.Tries, s.NotBefore)
		}
		if len(s.Past) != 1 || s.Past[0].Error != "env: "+errNoSecret.Error() {
			t.Errorf("%+v", s.Past)
		}
	})
}

// TestErrorsDoNotShowSecrets: a variable that the kernel would refuse, and the URL of a call.
func TestErrorsDoNotShowSecrets(t *testing.T) {
	for _, value := range []string{"s3cret\x00", strings.Repeat("s3cret", script.MaxArgument)} {
		if err := checkExecStrings("variable", []string{"DB=" + value}); err == nil || !strings.Contains(err.Error(), "DB") || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("%v", err)
		}
	}
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	sc := testScope()
	call := &model.HTTPCall{URL: server.URL + "/${run.id}/${secrets.path}?${secrets.q}"}
	task, err := expandTask(&model.Task{HTTP: call}, sc)
	if err != nil {
		t.Fatal(err)
	}
	answer := httpcall.New().Do(t.Context(), httpcall.Call{URL: task.HTTP.URL, ShownURL: shownURL(t, sc, call.URL)})
	want := fmt.Sprintf("HTTP 404 from %s/R/${secrets.path}?${secrets.q}: expected 2xx", server.URL)
	if answer.Error != want {
		t.Errorf("%q, want %q", answer.Error, want)
	}
	if got := shownURL(t, sc, "http://host/${run.id}"); got != "" {
		t.Errorf("a URL without secrets is shown as %q", got)
	}
}

func TestPartsOfASecretInAURLAreMasked(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, password, _ := r.BasicAuth()
		fmt.Fprintln(w, r.RequestURI, r.URL.Path, r.URL.Query(), password, r.Header.Get("Authorization"))
	}))
	defer server.Close()
	e := newRig(t).Engine
	for _, c := range []struct{ url, secret string }{
		{server.URL + "/?key=${secrets.tok}", "Zebra#Zulu"},
		{server.URL + "/?key=${secrets.tok}", "Zebra&Zulu=Zinc+%5Aone"},
		{server.URL + "/?key=${secrets.tok}", "Zebra&Zulu+Zinc/Zone"},
		{server.URL + "/${secrets.tok}", "Zebra Zulu/Zinc?Zone"},
		{"${secrets.tok}", strings.Replace(server.URL, "//", "//user:Zebra%21@", 1) + "/Zulu?key=Zinc"},
	} {
		sc := testScope()
		sc.view = nodestate.Full{Store: fsm.NewStore(nil), OpenSecret: func(*fsm.View, string, string) (string, error) { return c.secret, nil }}.Read()
		task, _, err := e.prepare(sc, &nodestate.Definition{Task: &model.Task{Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: c.url}}})
		if err != nil {
			t.Fatal(err)
		}
		answer := httpcall.New().Do(t.Context(), httpcall.Call{URL: task.HTTP.URL})
		if got := mask.New(sc.usedSecrets()).Text(string(answer.Body)); !strings.Contains(string(answer.Body), "Zebra") || strings.Contains(got, "Z") {
			t.Errorf("%s: the response %q is shown as %q; error %q", c.secret, answer.Body, got, answer.Error)
		}
	}
}

// Package url escapes a URL that it prints, so a secret can no longer be found in an error that has the exact URL.
func TestPassedSecretIsMaskedInTheShownURL(t *testing.T) {
	sc := testScope()
	sc.run.Params = map[string]string{"key": "id-Zebra#Zulu Zinc"}
	sc.use("Zebra#Zulu Zinc")
	if got, want := shownURL(t, sc, "http://host/${params.key}"), "http://host/id-(redacted)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestAHostThatIsASecret: neither the name nor what is wrong with the URL is shown.
func TestAHostThatIsASecret(t *testing.T) {
	for _, url := range []string{"http://" + deafAddress(t) + "/x", "http://127.0.0.1:port/", "127.0.0.1"} {
		answer := httpcall.New().Do(t.Context(), httpcall.Call{URL: url, ShownURL: "${secrets.url}"})
		if !strings.Contains(answer.Error, "${secrets.url}") || strings.Contains(answer.Error, "127.0.0.1") || strings.Contains(answer.Error, ":port") {
			t.Errorf("%s: %s", url, answer.Error)
		}
	}
}

// deafAddress returns a port of our own on which nothing listens.
func deafAddress(t *testing.T) string {
	t.Helper()
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { unix.Close(fd) })
	if err := unix.Bind(fd, &unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	bound, err := unix.Getsockname(fd)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("127.0.0.1:%d", bound.(*unix.SockaddrInet4).Port)
}

// TestResultOfAnOlderSupervisorIsMasked: such a supervisor ignores the secrets of a request, and may cut one in two.
func TestResultOfAnOlderSupervisorIsMasked(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a", task: model.Task{Env: map[string]string{"DB": "${secrets.db}"}}})
		r.after(2 * time.Second)
		tail := "default-db" + strings.Repeat(".", proc.TailBytes-len("default-db s3cret-default-db")) + " s3cret-default-db"
		r.procs.endWith(ref, proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}, Error: `"s3cret-def"...`, Tail: []byte(tail)})
		r.after(time.Second)
		got := r.shard(ref.RunID).LastAttempt()
		if text := strings.ReplaceAll(string(got.Tail), ".", ""); text != "(redacted) (redacted)" || got.Error != `"(redacted)"...` {
			t.Errorf("tail %q, error %q", text, got.Error)
		}
	})
}

func TestErrorLineIsMaskedBeforeItIsShortened(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a", task: model.Task{Env: map[string]string{"DB": "${secrets.db}"}}})
		r.after(2 * time.Second)
		dots := strings.Repeat(".", model.MaxActivityText-len("(redacted)"))
		failure := model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}
		r.procs.endWith(ref, proc.Result{ExitResult: failure, Tail: []byte("later\n"), ErrorTail: []byte(dots + "s3cret-\x1b[0mdefault-db was refused\n")})
		r.after(time.Second)
		if got := r.shard(ref.RunID).LastAttempt().ErrorLine; got != dots+"(redacted)" {
			t.Errorf("the line is %q", got)
		}
	})
}

func TestErrorLineOfALongTraceIsReadFromTheOutputAndMasked(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a", task: model.Task{Env: map[string]string{"DB": "${secrets.db}"}}})
		r.after(2 * time.Second)
		trace := "java.sql.SQLException: s3cret-\x1b[0mdefault-db was refused\n" + strings.Repeat("\tat db.Pool.open(Pool.java:42)\n", 1000)
		r.print(r.outputDir(ref), trace)
		failure := model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}
		r.procs.endWith(ref, proc.Result{ExitResult: failure, Tail: []byte(trace[len(trace)-proc.TailBytes:])})
		r.after(time.Second)
		if got := r.shard(ref.RunID).LastAttempt().ErrorLine; got != "java.sql.SQLException: (redacted) was refused" {
			t.Errorf("the line is %q", got)
		}
	})
}

func shownURL(t *testing.T, sc *scope, url string) string {
	t.Helper()
	task := &model.Task{HTTP: &model.HTTPCall{URL: url}}
	if _, err := expandTask(task, sc); err != nil {
		t.Fatal(err)
	}
	return sc.shownURL(task)
}

func TestSecretInAQueryIsNotShown(t *testing.T) {
	sc := testScope()
	task := &model.Task{HTTP: &model.HTTPCall{URL: "http://host/${run.id}", Query: map[string]string{"key": "${secrets.key}"}}}
	if _, err := expandTask(task, sc); err != nil || sc.shownURL(task) != "http://host/R" {
		t.Errorf("the URL is shown as %q: %v", sc.shownURL(task), err)
	}
}
