package e2e

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

//rota:suite long
func TestLastingErrorsReachTheLeader(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	server, worker := c.Nodes[0], c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default"))
	loop := filepath.Join(t.TempDir(), "loop") // even root cannot read it
	if err := os.Symlink(loop, loop); err != nil {
		t.Fatal(err)
	}
	job := oneTask("ingest", model.Task{Name: "main", Command: "true"})
	job.Triggers = []model.Trigger{{Kind: model.TriggerPath, Path: loop + "/*.csv"}}
	put(t, server.Client(), job)
	stranger := strings.TrimSpace(ask(t, c, server, "token", "create", "other", "--role", "viewer", "--namespace", "other", "--isolated").Stdout)
	for _, n := range []*cluster.Node{server, worker} {
		awaitPrinted(t, c, "cannot watch "+loop, true, "nodes", n.Name)
		r := c.StartCLIWith(server, []string{"ROTA_TOKEN=" + stranger}, "", "nodes", n.Name, "-o", "json").Wait()
		if r.Code != 0 || strings.Contains(r.Stdout, loop) {
			t.Errorf("a token of another namespace gets %+v", r)
		}
	}
	ask(t, c, server, "pause", "ingest")
	for _, n := range []*cluster.Node{worker, server} {
		awaitPrinted(t, c, "cannot watch", false, "nodes", n.Name)
		n.Set("typo = 1")
		n.Signal(syscall.SIGHUP)
		awaitPrinted(t, c, "typo", true, "nodes", n.Name)
	}
	worker.Set("")
	worker.Signal(syscall.SIGHUP)
	awaitPrinted(t, c, "typo", false, "nodes", worker.Name)
}

//rota:suite long
func TestExpiredCertificateIsReported(t *testing.T) {
	t.Parallel()
	public, private, keyErr := ed25519.GenerateKey(nil)
	template := &x509.Certificate{NotBefore: time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC), NotAfter: time.Date(2020, 2, 1, 0, 0, 0, 0, time.UTC)}
	certificate, signErr := x509.CreateCertificate(rand.Reader, template, template, public, private)
	key, encodeErr := x509.MarshalPKCS8PrivateKey(private)
	content := append(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...)
	file := filepath.Join(t.TempDir(), "http.pem")
	if err := errors.Join(keyErr, signErr, encodeErr, os.WriteFile(file, content, 0o600)); err != nil {
		t.Fatal(err)
	}
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t), Args: []string{"--http-cert", file, "--http-key", file}})
	awaitPrinted(t, c, file+": it expired at", true, "nodes", c.Nodes[0].Name)
	awaitLog(t, "it expired at 2020-02-01", c.Nodes...)
}

//rota:suite long
func TestWorkerWithATakenNameIsAProblem(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	token := c.JoinToken("farm", "--namespace", "*")
	c.StartWorker("image", token)
	clone := c.NewWorker("image", token)
	clone.Start()
	health := func(code int, text string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, "the health", func() error {
			if r := c.CLI(c.Nodes[0], "health", "--all"); r.Code != code || !strings.Contains(r.Stdout, text) {
				return errOf(r)
			}
			return nil
		})
	}
	health(1, "the name image belongs to another worker")
	clone.Stop()
	clone.With("--name", "web2")
	clone.Start()
	health(0, "OK")
}
