package api_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Connect to an agent and ask which node is the leader.
func ExampleNewClient() {
	addr, stop := startAgent() // in your program, an address such as "10.0.0.1:7700"
	defer stop()

	client, err := api.NewClient(addr)
	if err != nil {
		panic(err)
	}
	defer client.Close()

	// A secured cluster requires a token from "rota token create":
	//
	//	err = client.SetCredential(api.Credential{Token: os.Getenv("ROTA_TOKEN")})

	leader, err := client.Leader(context.Background())
	if err != nil {
		panic(err)
	}
	fmt.Println("the leader is", leader.Name)
	// Output: the leader is node-1
}

// Apply a job file. Applying the same file again changes nothing.
func ExampleClient_PutFile() {
	client, stop := connect()
	defer stop()

	file := []byte(`
job "backup" {
  schedule { cron = "30 2 * * *" }
  task "dump" { command = "/bin/true" }
}`)
	const dryRun = false
	for range 2 {
		result, err := client.PutFile(context.Background(), "backup.hcl", file, model.DefaultNamespace, dryRun)
		if err != nil {
			panic(err)
		}
		for _, job := range result.Items {
			fmt.Printf("%s: version %d, changed: %t\n", job.Job.Name, job.Version, job.Changed)
		}
	}
	// Output:
	// backup: version 1, changed: true
	// backup: version 1, changed: false
}

// Start a run with a parameter, wait until it ends, and print its output.
func ExampleClient_RunJobWith() {
	client, stop := connect()
	defer stop()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	file := []byte(`
job "greet" {
  param "name" { default = "world" }
  task "echo" {
    command = "/bin/echo"
    args    = ["hello, ${params.name}"]
  }
}`)
	if _, err := client.PutFile(ctx, "greet.hcl", file, model.DefaultNamespace, false); err != nil {
		panic(err)
	}

	// Requests with the same idempotency key start only one run, so this call is safe to retry.
	job := model.JobKey{Namespace: model.DefaultNamespace, Name: "greet"}
	run, err := client.RunJobWith(ctx, job, map[string]string{"name": "Ada"}, "greet-ada")
	if err != nil {
		panic(err)
	}

	// With After set, each request blocks until the run has changed since the previous response.
	var index uint64
	for !run.State.Ended() {
		run, index, err = client.Run(ctx, run.ID, api.Read{After: index, Wait: 30 * time.Second})
		if err != nil {
			panic(err)
		}
	}
	fmt.Println("the run", run.State)

	output, err := client.Logs(ctx, run.ID, api.LogQuery{Task: "echo"})
	if err != nil {
		panic(err)
	}
	defer output.Close()
	if _, err := io.Copy(os.Stdout, output); err != nil {
		panic(err)
	}
	// Output:
	// the run succeeded
	// hello, Ada
}

// List all jobs, one page at a time.
func ExampleClient_Jobs() {
	client, stop := connect()
	defer stop()
	ctx := context.Background()

	var specs []model.JobSpec
	for _, name := range []string{"backup", "cleanup", "report"} {
		specs = append(specs, model.JobSpec{
			Namespace: model.DefaultNamespace,
			Name:      name,
			Tasks:     []model.Task{{Name: "main", Driver: model.DriverNoop}},
		})
	}
	if _, err := client.PutJobs(ctx, specs, false); err != nil {
		panic(err)
	}

	page := api.Page{PerPage: 2}
	for number := 1; ; number++ {
		list, err := client.Jobs(ctx, api.AllNamespaces, page, api.Read{})
		if err != nil {
			panic(err)
		}
		for _, job := range list.Items {
			fmt.Printf("page %d: %s\n", number, job.Name)
		}
		if list.NextPageToken == "" {
			break
		}
		page.Token = list.NextPageToken
	}
	// Output:
	// page 1: backup
	// page 1: cleanup
	// page 2: report
}

// Distinguish errors by their code, and locate the mistake in a rejected job file.
func ExampleStatusError() {
	client, stop := connect()
	defer stop()
	ctx := context.Background()

	_, err := client.RunJob(ctx, model.JobKey{Namespace: model.DefaultNamespace, Name: "missing"}, "")
	if api.ErrorCode(err) == api.CodeNotFound {
		fmt.Println("the job does not exist")
	}

	file := []byte(`job "report" {
  schedule { cron = "0 25 * * *" }
  task "main" { command = "/bin/true" }
}`)
	_, err = client.PutFile(ctx, "report.hcl", file, model.DefaultNamespace, false)
	if rejected, ok := errors.AsType[*api.StatusError](err); ok {
		for _, problem := range rejected.Diagnostics {
			fmt.Printf("%s: %s, line %d\n", rejected.Code, problem.File, problem.Line)
		}
	}
	// Output:
	// the job does not exist
	// invalid: report.hcl, line 2
}
