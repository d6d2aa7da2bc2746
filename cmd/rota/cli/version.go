package cli

import (
	"cmp"
	"fmt"
	"regexp"
	"runtime"
	"runtime/debug"

	"github.com/spf13/cobra"
	"golang.org/x/mod/semver"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func versionCommand(a *app.App, version api.Version) *cobra.Command {
	var ofAgent bool
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print the version of this program or of an agent",
		Example: `  rota version
  rota version --agent`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if !ofAgent {
				return sayVersion(a, cmd, version)
			}
			return a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
				v, err := client.Version(cmd.Context())
				if err != nil {
					return err
				}
				return sayVersion(a, cmd, v)
			})(cmd, args)
		},
	}
	cmd.Flags().BoolVar(&ofAgent, "agent", false, "print the version of the agent at --addr")
	return cmd
}

// addVersionFlag makes "rota --version" the same as "rota version". Without the flag, the root command prints its help.
func addVersionFlag(a *app.App, root *cobra.Command, version api.Version) {
	asked := root.Flags().Bool("version", false, "print the version of this program")
	root.RunE = func(cmd *cobra.Command, _ []string) error {
		if *asked {
			return sayVersion(a, cmd, version)
		}
		return cmd.Help()
	}
}

func sayVersion(a *app.App, cmd *cobra.Command, v api.Version) error {
	return a.Say(cmd, v, "%s", versionLine(v))
}

// versionLine begins with "rota" and the version, which scripts read.
func versionLine(v api.Version) string {
	line := "rota " + v.Version
	if v.Commit != "" {
		line += " (" + v.Commit[:min(12, len(v.Commit))] + ")"
	}
	line += " " + v.Go
	if v.LogFormat > 0 {
		line += fmt.Sprintf(", log formats %d to %d", model.BaseFormat, v.LogFormat)
	}
	if v.SupervisorProtocol > 0 {
		line += fmt.Sprintf(", supervisor protocol %d", v.SupervisorProtocol)
	}
	return line
}

// sourceVersion is the version that these sources have, or will have when they are tagged.
const sourceVersion = "v0.7.0"

// pseudoVersion matches the version that the go command gives to a commit without a tag. The submatch is the commit's
// time and hash.
var pseudoVersion = regexp.MustCompile(`[-.](\d{14}-[0-9a-f]{12}(?:\+dirty)?)$`)

// asPreRelease turns the version of a commit without a tag into a pre-release of sourceVersion, unless it is already
// higher. The go command derives it from the clone's tags, and would call a clone without tags v0.0.0, which package
// managers take for a downgrade. Other versions are returned unchanged.
func asPreRelease(recorded string) string {
	match := pseudoVersion.FindStringSubmatch(recorded)
	if match == nil {
		return recorded
	}
	preRelease := sourceVersion + "-0." + match[1]
	if semver.Compare(recorded, preRelease) > 0 {
		return recorded
	}
	return preRelease
}

// BuildVersion returns the given version or, if that is empty, the one that the build has recorded.
func BuildVersion(given string) api.Version {
	v := api.Version{Version: "devel", Go: runtime.Version(), LogFormat: model.Format}
	info, ok := debug.ReadBuildInfo()
	if ok {
		if info.Main.Version != "" && info.Main.Version != "(devel)" {
			v.Version = asPreRelease(info.Main.Version)
		}
		for _, s := range info.Settings {
			if s.Key == "vcs.revision" {
				v.Commit = s.Value
			}
		}
	}
	v.Version = cmp.Or(given, v.Version)
	return v
}
