package e2e

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// damageFix is what an operator does about some advice in an error. damaged is the path of the damaged entry.
type damageFix struct {
	advice string
	apply  func(dataDir, damaged string) error
}

var damageFixes = []damageFix{
	{"move the directory raft out of the data directory", func(dir, _ string) error { return os.RemoveAll(filepath.Join(dir, "raft")) }},
	{"delete the file|rota upgrade release", func(_, damaged string) error { return os.Remove(damaged) }},
	{"truncate -s 0", func(_, damaged string) error { return os.Truncate(damaged, 0) }},
	{"higher than any incarnation", func(_, damaged string) error { return os.WriteFile(damaged, []byte("1000\n"), 0o600) }},
	{"empty (the|its) (data )?dir", func(dir, _ string) error { return os.RemoveAll(dir) }},
}

// works reports whether the victim runs a job. Otherwise it has stopped.
func (s *damageScene) works() bool {
	// An attempt that was assigned to the victim's previous life could wait for minutes.
	s.unlessStopped("a new life of "+s.victim.Name, func(ctx context.Context) error {
		life, err := s.victimLife(ctx)
		if err == nil && life == s.firstLife {
			err = errors.New("the cluster still lists " + life)
		}
		return err
	})
	s.printOn(s.victim)
	return !s.stopped()
}

// victimLife returns the ID and the incarnation of the node that has the victim's name.
func (s *damageScene) victimLife(ctx context.Context) (string, error) {
	list, err := s.first.Client().Nodes(ctx, api.Page{}, api.Read{})
	for _, n := range list.Items {
		if n.Name == s.victim.Name {
			return fmt.Sprint(n.ID, " ", n.Incarnation), nil
		}
	}
	return "", errors.Join(errors.New("no node has the name"), err)
}

// refusal checks the reason for which the victim has stopped, and returns the fix. It returns nil for the only
// server if that has lost its state, and waits.
func (s *damageScene) refusal() *damageFix {
	s.t.Helper()
	said := s.victim.Log()[s.logged:]
	if s.victim.PID() != 0 {
		awaitOutput(s.t, s.c, "To create a new, empty cluster instead", "health")
		s.expectUnhealthy("the loss of the only state")
		return nil
	}
	if code := s.victim.ExitCode(); code != exitRefused && code != exitUsage {
		s.t.Fatalf("%s has ended with status %d, after which it would be started again", s.victim.Name, code)
	}
	name := regexp.QuoteMeta(filepath.Base(s.path))
	if !s.belongs() {
		name, _, _ = strings.Cut(s.path, "/") // the whole directory is out of place
	}
	for _, line := range regexp.MustCompile(`.*[/ ]`+name+`\b.*`).FindAllString(said, -1) {
		for _, fix := range damageFixes {
			if regexp.MustCompile(fix.advice).MatchString(line) {
				s.t.Logf("refused: %s", line)
				return &fix
			}
		}
	}
	s.t.Fatalf("%s has stopped without naming %s and a fix", s.victim.Name, s.path)
	return nil
}

// repair does what the victim's refusal says, and reports whether the cluster should have its data now. On the only
// server it puts the entry back instead, because a refusal must not have changed anything.
func (s *damageScene) repair() bool {
	fix := s.refusal()
	path := filepath.Join(s.victim.Dir, s.path)
	var err error
	switch {
	case fix == nil, s.node == ofOnlyServer && s.running && strings.HasPrefix(s.path, "raft"):
		return false // only a backup can help; see TestTheOnlyServerSavesItsState
	case s.node == ofOnlyServer:
		err = errors.Join(os.RemoveAll(path), copyEntry(s.original, path))
	default:
		err = fix.apply(s.victim.Dir, path)
	}
	if err != nil {
		s.t.Fatal(err)
	}
	s.startVictim()
	if !s.works() {
		s.t.Fatalf("%s still does not start after the fix", s.victim.Name)
	}
	return true
}

// checkState checks that each server has every job and the secret.
func (s *damageScene) checkState() {
	for _, n := range s.c.Nodes {
		var jobs api.List[api.Job]
		var secrets api.List[api.Secret]
		s.must("the state of "+n.Name, func(ctx context.Context) error {
			var errJobs, errSecrets error
			jobs, errJobs = n.Client().Jobs(ctx, model.DefaultNamespace, api.Page{}, api.Read{Consistent: true})
			secrets, errSecrets = n.Client().Secrets(ctx, model.DefaultNamespace, api.Page{}, api.Read{Consistent: true})
			return errors.Join(errJobs, errSecrets)
		})
		for _, name := range s.jobs {
			if !slices.ContainsFunc(jobs.Items, func(j api.Job) bool { return j.Name == name }) {
				s.t.Fatalf("%s has lost the acknowledged job %s", n.Name, name)
			}
		}
		if !slices.ContainsFunc(secrets.Items, func(secret api.Secret) bool { return secret.Name == "password" }) {
			s.t.Fatalf("%s has lost the secret", n.Name)
		}
	}
}

// checkHeldRun checks that the run that was active during the damage ends, and that each of its starts is an attempt.
func (s *damageScene) checkHeldRun() {
	if s.held == "" {
		return
	}
	touch(s.t, filepath.Join(s.signals, "go"))
	run := waitRun(s.t, s.first.Client(), s.held)
	started, err := os.ReadFile(filepath.Join(s.signals, "started"))
	if starts := strings.Count(string(started), s.held); err != nil || starts > len(cluster.AttemptsOf(&run)) {
		s.t.Errorf("%d processes have started (%v) for %s", starts, err, s.c.DescribeRun(s.held))
	}
}

// checkRuns checks that each server has every run. Only the archive of the only server may lose any, and must then say so.
func (s *damageScene) checkRuns() {
	for _, n := range s.c.Nodes {
		for _, r := range slices.Backward(s.runs) { // the loss of a late run is the worst
			mayBeLost := s.node == ofOnlyServer && s.path == "history" && !r.late
			lost := false
			s.must(fmt.Sprintf("run %s on %s (began after the damage: %t)", r.id, n.Name, r.late), func(ctx context.Context) error {
				run, _, err := n.Client().Run(ctx, r.id, api.Read{})
				if err == nil && r.succeeded && run.State != model.RunSucceeded {
					s.t.Fatalf("run %s had succeeded, and is now %s", r.id, run.State)
				}
				lost = mayBeLost && api.ErrorCode(err) == api.CodeNotFound
				if !lost {
					return err
				}
				list, err := n.Client().FindRuns(ctx, api.RunQuery{Period: api.Period{From: "1h"}}, api.Page{}, api.Read{})
				if err == nil && (list.Incomplete == nil || list.Incomplete.Reason != api.IncompleteGap) {
					err = fmt.Errorf("it is lost, and the list of runs reports %+v instead of a gap", list.Incomplete)
				}
				return err
			})
			if lost {
				r.succeeded = false // its output cannot be found
				s.expectUnhealthy("the loss of run " + r.id)
			}
		}
	}
}

// checkOutput checks that the output of each run is complete. If it had no second copy, its loss may be reported instead.
func (s *damageScene) checkOutput() {
	onlyCopy := s.node == ofServer && s.path == "copies"
	if onlyCopy {
		s.c.Workers[0].Kill()
	}
	for _, r := range s.runs {
		if !r.succeeded {
			continue
		}
		mayBeLost := !r.late && (s.node == ofOnlyServer && s.path == "output" || onlyCopy && r.node == s.c.Workers[0].Name)
		lost := false
		s.must(fmt.Sprintf("the output of run %s of %s (began after the damage: %t)", r.id, r.node, r.late), func(ctx context.Context) error {
			log, err := s.first.Client().Logs(ctx, r.id, api.LogQuery{Tail: -1})
			if err != nil {
				return err
			}
			defer log.Close()
			text, err := io.ReadAll(log)
			if want := sequence(s.lines) + r.id + "\n"; err == nil && string(text) != want {
				s.t.Fatalf("run %s of %s has %d bytes of output instead of %d, and no gap is reported", r.id, r.node, len(text), len(want))
			}
			lost = mayBeLost && errors.Is(err, api.ErrLogCut)
			if lost {
				return nil
			}
			return err
		})
		if lost {
			s.expectUnhealthy("the loss of the output of run " + r.id)
		}
	}
}

func (s *damageScene) expectUnhealthy(after string) {
	s.t.Helper()
	s.must("a problem in the health after "+after, func(ctx context.Context) error {
		// The disk of the machine may be nearly full, and the test itself causes elections.
		health, err := s.first.Client().ClusterHealth(ctx, api.HealthQuery{Skip: []string{api.CheckDisks, api.CheckElections, api.CheckLogWrite}})
		if err == nil && health.Status == api.HealthOK {
			err = errors.New("it is OK: " + health.Summary)
		}
		return err
	})
}
