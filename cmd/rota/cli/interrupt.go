package cli

import (
	"time"

	"github.com/spf13/cobra"
)

// blockedAfter is how long a command that was told to end may take. They all end at
// once, unless what reads their output does not read.
const blockedAfter = 500 * time.Millisecond

// interruptible makes a command, and those below it, return soon after its context has
// ended even where it hangs in a system call, such as a write to a pager. The goroutine
// is then left to the end of the process, which is next.
func interruptible(cmd *cobra.Command) {
	for _, sub := range cmd.Commands() {
		interruptible(sub)
	}
	run := cmd.RunE
	if run == nil {
		return
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ended := make(chan error, 1)
		ctx := cmd.Context()   // first: the command may replace it
		if ctx.Done() == nil { // nothing can interrupt it
			return run(cmd, args)
		}
		go func() { ended <- run(cmd, args) }()
		select {
		case err := <-ended:
			return err
		case <-ctx.Done():
		}
		select {
		case err := <-ended:
			return err
		case <-time.After(blockedAfter):
			return ctx.Err()
		}
	}
}
