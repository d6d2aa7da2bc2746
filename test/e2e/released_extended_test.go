package e2e

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const extendedFile = "testdata/extended.hcl"

// extendedQuestions read back what storeExtended stores.
var extendedQuestions = []question{
	{"/v1/tokens", []string{"token", "list"}, nil},
	{"/v1/secrets", []string{"secret", "list"}, nil},
	{"/v1/receivers", []string{"receivers"}, nil},
	{"/v1/calendars", []string{"calendars"}, nil},
	{"/v1/defaults", []string{"defaults"}, nil},
	{"/v1/audit?per_page=10000", []string{"audit", "-n", "0"}, nil},
	{"/v1/jobs/schedules/versions", []string{"history", "schedules"}, nil},
	{"/v1/jobs/schedules/source?version=1", nil, nil},
}

// storeExtended stores the objects that the first release lacks, and saves a backup.
func (e *estate) storeExtended() {
	e.t.Helper()
	for name, value := range map[string]string{"db": "released-secret-value", "hook": e.hook.URL + "/ops"} {
		if _, err := e.c.Leader().Client().PutSecret(e.t.Context(), model.DefaultNamespace, name, value); err != nil {
			e.t.Fatalf("storing the secret %s: %v", name, err)
		}
	}
	e.applyFile(e.released, extendedFile)
	e.rota(0, "pause", "--label", "team=finance")
	e.token = e.rota(0, "token", "create", "dashboard", "--role", "viewer")
	e.rota(0, "token", "create", "ci", "--role", "operator", "--namespace", "team-a", "--as", "nobody", "--expires", "90d")
	e.rota(0, "token", "create", "github", "--job", "deploy", "--namespace", "team-b")
	e.backup = filepath.Join(e.t.TempDir(), "state.backup")
	e.rota(0, "backup", "save", e.backup)
}

// checkExtended verifies that the objects of storeExtended still work after the upgrade.
func (e *estate) checkExtended() {
	e.t.Helper()
	for _, job := range e.applyFile(cluster.Binary(e.t), extendedFile).Items {
		if job.Changed && !e.getsNewDefaults(job.Job.Name) {
			e.t.Errorf("applying %s again changes the job %s", extendedFile, job.Job)
		}
	}
	for _, args := range [][]string{{"run", "unseal", "--wait"}, {"backup", "inspect", e.backup}} {
		if r := e.c.CLI(e.c.Leader(), args...); r.Code != 0 {
			e.t.Errorf("rota %q: exit code %d\n%s%s", args, r.Code, r.Stdout, r.Stderr)
		}
	}
	viewer, err := api.NewClient(e.c.Leader().Addr(e.c))
	if err != nil {
		e.t.Fatal(err)
	}
	defer viewer.Close()
	if err := viewer.SetCredential(api.Credential{Token: e.token}); err != nil {
		e.t.Fatal(err)
	}
	job, err := viewer.Job(e.t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: "payroll"}, 0)
	if err != nil {
		e.t.Fatalf("reading a job with a token that the release issued: %v", err)
	}
	if !job.Paused {
		e.t.Error("the bulk pause no longer applies to the job payroll")
	}
}

const workerNamespace, workerJob = "edge", "on-worker"

// enrollWorker adds a worker of the release, and has it store output. Its join token is then revoked, so the worker can
// only come back with the identity in its data directory.
func (e *estate) enrollWorker() {
	e.t.Helper()
	token := writeFile(e.t, e.rota(0, "token", "create", "edge", "--role", "worker", "--namespace", workerNamespace))
	if err := os.Chmod(token, 0o600); err != nil {
		e.t.Fatal(err)
	}
	e.worker = e.c.NewWorker("w1", token)
	cluster.Install(e.t, e.released, e.program(e.worker))
	e.worker.Use(e.program(e.worker))
	e.worker.Start()
	e.c.WaitWorkers(e.worker)
	e.applyFile(e.released, "--namespace", workerNamespace, writeFile(e.t, `job "`+workerJob+`" {
  constraint {
    attribute = "name"
    value     = "w1"
  }
  task "main" {
    command = "/bin/echo"
    args    = ["from the worker"]
  }
}`))
	e.rota(0, "run", workerJob, "--namespace", workerNamespace, "--wait")
	e.rota(0, "token", "revoke", "edge")
}

// archiveRun runs a job until its first run has left memory.
func (e *estate) archiveRun() {
	e.t.Helper()
	e.applyFile(e.released, writeFile(e.t, `job "short-history" {
  history { runs = 1 }
  task "main" {
    command = "/bin/echo"
    args    = ["archived output"]
  }
}`))
	e.archived = e.rota(0, "run", "short-history", "--wait", "-q")
	e.rota(0, "run", "short-history", "--wait")
	cluster.Eventually(e.t, settleWithin, "an archived run", func() error {
		run, _, err := e.c.Leader().Client().Run(e.t.Context(), e.archived, api.Read{})
		if err == nil && !run.Archived {
			err = errors.New("the run is still in memory")
		}
		return err
	})
}
