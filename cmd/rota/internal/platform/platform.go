// Package platform holds the parts of the command line that differ between operating systems.
//
// A node runs only on Linux. On macOS and Windows, rota is a client: it has the commands that call a
// cluster or work on files, and a placeholder for each of the others.
package platform

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"

	"github.com/spf13/cobra"
)

// LinuxOnly returns the placeholder for a command that this operating system lacks. It fails with an
// explanation, whatever its arguments are.
func LinuxOnly(name, short string) *cobra.Command {
	return &cobra.Command{
		Use:                name,
		Short:              short + " (Linux only)",
		DisableFlagParsing: true,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return fmt.Errorf("%q requires Linux, and this program for %s is only a client: "+
				"run the command on a Linux machine or in a container", cmd.CommandPath(), runtime.GOOS)
		},
	}
}

// BrowserCommand returns the command that opens an address in the user's browser. $BROWSER overrides
// the system's default.
func BrowserCommand(address string) *exec.Cmd {
	args := browserArgs(runtime.GOOS, os.Getenv("BROWSER"))
	return exec.Command(args[0], append(args[1:], address)...)
}

func browserArgs(goos, chosen string) []string {
	switch {
	case chosen != "":
		return []string{chosen}
	case goos == "darwin":
		return []string{"open"}
	case goos == "windows":
		// "cmd /c start" would treat each & in the address as the end of a command.
		return []string{"rundll32", "url.dll,FileProtocolHandler"}
	}
	return []string{"xdg-open"}
}
