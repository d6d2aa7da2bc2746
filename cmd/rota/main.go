// Command rota is a job scheduler for a cluster of machines. On systems other than Linux, it is only a
// client of such a cluster.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
)

// version is set by the release build.
var version string

func main() {
	runIfJobInit() // before anything else: a job waits for it
	os.Exit(run())
}

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	root, usageErrors := commands(version)
	return cli.Main(ctx, root, os.Args[1:], os.Stdin, os.Stdout, os.Stderr, usageErrors...)
}
