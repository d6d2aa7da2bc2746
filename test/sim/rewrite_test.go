package sim

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// Each random job is applied in every rewritten form, once on servers and once on workers. It is due while a pool is
// full, and is later started twice by hand. Its outcomes, attempts, alerts and refusals must be the same in all forms.
//
//rota:suite long
func TestRewritesDoNotChangeWhatAJobDoes(t *testing.T) {
	seeds := uint64(40)
	if testing.Short() {
		seeds = 10
	}
	facts := map[string]map[string][]string{}
	for place, opts := range map[string]Options{"servers": {Nodes: 1, Secured: true}, "workers": {Nodes: 1, Workers: 2}} {
		synctest.Test(t, func(t *testing.T) { facts[place] = newRewriteScene(t, opts).play(seeds) })
	}
	for seed := range seeds {
		want := facts["servers"][namespaceOf(seed, "unchanged")]
		for place := range facts {
			for name := range rewrites {
				if diff := cmp.Diff(want, facts[place][namespaceOf(seed, name)]); diff != "" {
					t.Errorf("seed %d, %s, on %s (-original +rewritten):\n%s", seed, name, place, diff)
				}
			}
		}
	}
	all := fmt.Sprint(facts["servers"])
	for _, fact := range []string{
		"fire: skipped missed", "alert: late", "alert: missed", "alert: failure", "upstream_failed", "attempt 2", "with the-key", "second: cancelled|first: cancelled",
		"start second: refused", "give two words: refused", "put secret: refused", "delete secret: refused", "delete secret: accepted", "put secret: accepted",
	} {
		if !regexp.MustCompile(fact).MatchString(all) {
			t.Errorf("no job has produced %q, so the test does not cover it", fact)
		}
	}
}

func namespaceOf(seed uint64, rewrite string) string { return fmt.Sprintf("s%d-%s", seed, rewrite) }

// rewriteScene has one namespace for each form of each job, and collects facts about them.
type rewriteScene struct {
	*Cluster
	admin *api.Client

	mu    sync.Mutex
	facts map[string][]string
}

const alertAddress = "10.0.1.1:80"

func newRewriteScene(t *testing.T, opts Options) *rewriteScene {
	s := &rewriteScene{facts: map[string][]string{}}
	opts.Work, opts.Capacity = s.work, 100_000
	s.Cluster = NewCluster(t, opts)
	s.admin = s.newClient()
	listener, err := s.Net.listen(alertAddress)
	s.must(listener, err)
	server := &http.Server{Handler: http.HandlerFunc(s.receiveAlert), ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }() // it ends by Shutdown
	t.Cleanup(func() { _ = server.Shutdown(context.Background()) })
	return s
}

func (s *rewriteScene) newClient() *api.Client {
	clients := newClients(s.Cluster)
	s.t.Cleanup(clients.close)
	return clients.apis["n1"]
}

// operatorOf returns a client that may change the secrets of a namespace, unless a job of another user has them.
func (s *rewriteScene) operatorOf(namespace string) *api.Client {
	token, err := s.admin.CreateToken(s.t.Context(), api.CreateToken{
		Name: namespace, Role: model.RoleOperator, Namespaces: []string{namespace}, Users: []string{"nobody"}, Isolated: true,
	})
	s.must(token, err)
	client := s.newClient()
	s.must(nil, client.SetCredential(api.Credential{Token: token.Text}))
	return client
}

func (s *rewriteScene) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *rewriteScene) note(namespace, format string, args ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.facts[namespace] = append(s.facts[namespace], fmt.Sprintf(format, args...))
}

func (s *rewriteScene) noteRequest(namespace, request string, err error) {
	if err != nil {
		s.note(namespace, "%s: refused", request)
	} else {
		s.note(namespace, "%s: accepted", request)
	}
}

func (s *rewriteScene) work(req proc.StartRequest) Outcome {
	attempt, _ := strconv.Atoi(variable(req, "ROTA_ATTEMPT"))
	seconds, _ := strconv.Atoi(req.Argv[1])
	code, _ := strconv.Atoi(req.Argv[1+min(attempt, 2)])
	s.note(variable(req, "ROTA_NAMESPACE"), "process: %s/%s attempt %d %v with %s",
		variable(req, "ROTA_TASK"), variable(req, "ROTA_SHARD_INDEX"), attempt, req.Argv, variable(req, "KEY"))
	return Outcome{After: time.Duration(seconds) * time.Second, ExitCode: code}
}

var eventField = regexp.MustCompile(`"event": ?"(\w+)"`)

func (s *rewriteScene) receiveAlert(_ http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	for _, match := range eventField.FindAllSubmatch(body, -1) {
		s.note(r.URL.Path[1:], "alert: %s", match[1])
	}
}

func (s *rewriteScene) apply(namespace string, job *writtenJob, due time.Time) {
	ctx, source := s.t.Context(), []byte(job.hcl(due.UTC().Format(time.RFC3339)))
	s.must(s.admin.PutSecret(ctx, namespace, "key", "the-key"))
	// The event problem is left out, because the leader samples problems, and these last about as long as its interval.
	const events = `["failure", "recovered", "missed", "slow", "late", "lost", "approval"]`
	receiver := fmt.Sprintf("receiver \"webhook\" \"hook\" {\nurl = \"http://%s/%s\"\ngroup_for = \"1s\"\non = %s\n}", alertAddress, namespace, events)
	s.must(s.admin.PutFile(ctx, "receiver.hcl", []byte(receiver), namespace, false))
	if !job.asJSON {
		s.must(s.admin.PutFile(ctx, "job.hcl", source, namespace, false))
		return
	}
	content, diags := jobspec.Decode([]jobspec.Source{{Name: "job.hcl", Bytes: source}}, jobspec.Options{Namespace: namespace})
	if diags.HasErrors() {
		s.t.Fatal(diags)
	}
	s.must(s.admin.PutJobs(ctx, content.Jobs, false))
}

const poolHog = `
pool "busy" { limit = 10000 }
job "hog" {
  schedule { at = %q }
  task "t" {
    command = "/bin/work"
    args    = ["40", "0"]
    pools   = { busy = 10000 }
  }
}`

// play returns the sorted facts of each namespace.
func (s *rewriteScene) play(seeds uint64) map[string][]string {
	due := time.Now().Add(time.Minute)
	s.must(s.admin.PutFile(s.t.Context(), "hog.hcl", fmt.Appendf(nil, poolHog, due.Add(-20*time.Second).UTC().Format(time.RFC3339)), "", false))
	var jobs []model.JobKey
	for seed := range seeds {
		for _, name := range slices.Sorted(maps.Keys(rewrites)) {
			job := randomJob(seed)
			rewrites[name](job)
			s.apply(namespaceOf(seed, name), job, due)
			jobs = append(jobs, model.JobKey{Namespace: namespaceOf(seed, name), Name: "j"})
		}
	}
	s.Run(time.Until(due.Add(time.Minute)))
	var users sync.WaitGroup
	for i, job := range jobs {
		operator := s.operatorOf(job.Namespace)
		users.Go(func() {
			<-time.After(time.Duration(i) * 100 * time.Millisecond) // the users do not delay each other
			s.use(job, operator, model.At(due.Truncate(time.Second)))
		})
	}
	users.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	sorted := map[string][]string{}
	for namespace, facts := range s.facts {
		// The number of messages depends on the random part of the retry delays, because repeated alerts are merged.
		sameAlert := func(a, b string) bool { return a == b && strings.HasPrefix(a, "alert") }
		sorted[namespace] = slices.CompactFunc(slices.Sorted(slices.Values(facts)), sameAlert)
	}
	return sorted
}

// use starts a job twice, the second time while its first tasks run. It then records the results, and tries the guards.
func (s *rewriteScene) use(job model.JobKey, operator *api.Client, due model.Time) {
	ctx, namespace := s.t.Context(), job.Namespace
	fire := s.freshest().Read().Fire(job, due)
	s.note(namespace, "fire: %s %s", fire.Outcome, fire.Reason)
	s.noteRun("scheduled", fire.RunID)
	runs := map[string]string{}
	for _, name := range []string{"first", "second"} {
		run, err := s.admin.StartRun(ctx, job, api.RunOptions{})
		s.noteRequest(namespace, "start "+name, err)
		if err == nil {
			runs[name] = run.ID
		}
		<-time.After(700 * time.Millisecond)
	}
	<-time.After(time.Minute)
	for name, id := range runs {
		s.noteRun(name, id)
	}
	_, err := operator.StartRun(ctx, job, api.RunOptions{Params: map[string]string{"title": "two words"}, At: time.Now().Add(time.Hour).Format(time.RFC3339)})
	s.noteRequest(namespace, "give two words", err)
	_, err = operator.PutSecret(ctx, namespace, "key", "another-key")
	s.noteRequest(namespace, "put secret", err)
	s.noteRequest(namespace, "delete secret", s.admin.DeleteSecret(ctx, namespace, "key", false))
}

func (s *rewriteScene) noteRun(name, id string) {
	v := s.freshest().Read()
	run := v.Run(id)
	if run == nil {
		return
	}
	s.note(run.Namespace, "%s: %s", name, run.State)
	for rt := range v.Tasks(id) {
		if !strings.HasPrefix(rt.Name, insertedPrefix) {
			s.note(run.Namespace, "%s, task %s: %s", name, rt.Name, rt.State)
		}
	}
}
