//go:build !linux

package main

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/cmd/rota/internal/platform"
)

// runIfJobInit does nothing, because jobs run only on Linux.
func runIfJobInit() {}

// commands returns the command tree of a client, and the errors of its commands that count as bad usage.
func commands(release string) (root *cobra.Command, usageErrors []error) {
	root = cli.New(cli.Options{Version: cli.BuildVersion(release)})
	root.AddCommand(
		platform.LinuxOnly("agent", "Run a node of the cluster"),
		platform.LinuxOnly("recover", "Rebuild a cluster from a surviving node"),
		platform.LinuxOnly("init", "Set up a machine as a node of a cluster"),
		platform.LinuxOnly("doctor", "Diagnose the setup of a node's machine"),
	)
	return root, nil
}
