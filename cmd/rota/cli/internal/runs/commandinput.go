package runs

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
)

var (
	errInputWaits = errors.New("standard input has data, which the command would not get")
	errInputOpen  = errors.New("standard input is an open pipe or socket, and the command would not get what arrives there")
)

// inputOfCommand returns the standard input for an ad hoc command if passOn is set. Otherwise it refuses input that would
// be dropped. It then reads nothing, because the input may belong to a surrounding loop.
func inputOfCommand(cmd *cobra.Command, passOn bool) (string, error) {
	file, isFile := cmd.InOrStdin().(*os.File)
	if !passOn {
		if !isFile {
			return "", nil
		}
		if err := checkNoInput(file); err != nil {
			return "", app.Usagef(cmd, "%v: add --stdin to pass it to each node, or </dev/null to run the command without input", err)
		}
		return "", nil
	}
	if isFile && render.IsTerminal(file) {
		fmt.Fprintln(cmd.ErrOrStderr(), "Type the input of the command, and end it with Ctrl-D.")
	}
	return jobfile.Await(cmd.Context(), func() (string, error) { return readInput(cmd.InOrStdin()) })
}

func readInput(stdin io.Reader) (string, error) {
	text, err := io.ReadAll(io.LimitReader(stdin, api.MaxCommandInput+1))
	switch {
	case err != nil:
		return "", fmt.Errorf("reading standard input: %w", err)
	case len(text) > api.MaxCommandInput:
		return "", fmt.Errorf("standard input has more than the %s that --stdin can pass on: let the command download the data", input.RoundedSize(api.MaxCommandInput))
	case !utf8.Valid(text):
		return "", errors.New(`--stdin passes on only text, and standard input is not UTF-8: pipe it through "base64", and through "base64 -d" in the command`)
	}
	return string(text), nil
}

// checkNoInput returns an error if a file has data to read, or may get some. It consumes nothing.
func checkNoInput(file *os.File) error {
	info, err := file.Stat()
	switch {
	case err != nil, info.Mode()&fs.ModeCharDevice != 0: // closed, a terminal or /dev/null
		return nil //nolint:nilerr // a closed file has no input
	case info.Mode()&(fs.ModeNamedPipe|fs.ModeSocket) != 0:
		return checkPipeHasEnded(file)
	}
	offset, _ := file.Seek(0, io.SeekCurrent) // 0 after an error
	if n, _ := file.ReadAt(make([]byte, 1), offset); n > 0 {
		return errInputWaits
	}
	return nil
}
