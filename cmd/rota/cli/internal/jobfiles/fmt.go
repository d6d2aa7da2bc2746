package jobfiles

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

func fmtCommand(a *app.App) *cobra.Command {
	var check bool
	cmd := &cobra.Command{
		Use:   "fmt FILE...",
		Short: "Format job files",
		Long: `Rewrite job files in the canonical format, and print the names of the files that changed. For a
directory, the command formats the *.hcl files in it. "-" reads standard input and writes to
standard output. If any file has a syntax error, no file is rewritten.`,
		Example: `  rota fmt jobs/
  rota fmt --check --recursive jobs/`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			sources, err := jobfile.Read(cmd.Context(), args, cmd.InOrStdin())
			if err != nil {
				return err
			}
			formatted, err := formatAll(sources, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			if check {
				return checkFormat(cmd.OutOrStdout(), sources, formatted)
			}
			return rewrite(cmd.OutOrStdout(), sources, formatted)
		},
	}
	cmd.Flags().BoolVar(&check, "check", false, "change nothing, and exit with 1 if a file is not formatted")
	jobfile.AddRecursiveFlag(cmd)
	return cmd
}

// formatAll formats every source, or none.
func formatAll(sources []jobspec.Source, stderr io.Writer) ([][]byte, error) {
	formatted := make([][]byte, len(sources))
	bad := 0
	for i, src := range sources {
		text, diags := jobspec.Format(src)
		formatted[i] = text
		if len(diags) == 0 {
			continue
		}
		screen := render.ScreenOf(stderr)
		if err := jobspec.Write(stderr, diags, sources[i:i+1], uint(screen.Width), screen.Color); err != nil {
			return nil, err
		}
		if diags.HasErrors() {
			bad++
		}
	}
	if bad > 0 {
		return nil, jobfile.Bad(fmt.Errorf("%s could not be parsed; nothing was changed", render.Count(bad, "file")))
	}
	return formatted, nil
}

func checkFormat(out io.Writer, sources []jobspec.Source, formatted [][]byte) error {
	changed := 0
	for i, src := range sources {
		if bytes.Equal(src.Bytes, formatted[i]) {
			continue
		}
		changed++
		if _, err := fmt.Fprintln(out, src.Name); err != nil {
			return err
		}
	}
	if changed > 0 {
		return fmt.Errorf("not formatted: %s would change; \"rota fmt\" without --check rewrites them", render.Count(changed, "file"))
	}
	return nil
}

func rewrite(out io.Writer, sources []jobspec.Source, formatted [][]byte) error {
	for i, src := range sources {
		var err error
		switch {
		case src.Name == jobspec.StdinName:
			_, err = out.Write(formatted[i])
		case !bytes.Equal(src.Bytes, formatted[i]):
			if err = replaceFile(src.Name, formatted[i]); err == nil {
				_, err = fmt.Fprintln(out, src.Name)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// replaceFile puts new text in place of a file's at once: a crash leaves the old
// file or the new one. A symbolic link stays one.
func replaceFile(name string, text []byte) error {
	target, err := filepath.EvalSymlinks(name)
	if err != nil {
		return err
	}
	info, err := os.Stat(target)
	if err != nil {
		return err
	}
	return atomicfile.WriteFunc(target, atomicfile.Options{Perm: 0o600, OptionalDirSync: true}, func(f *os.File) error {
		_, err := f.Write(text)
		return errors.Join(err, f.Chmod(info.Mode().Perm()))
	})
}
