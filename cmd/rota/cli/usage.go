package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// markUsageErrors, once the tree is whole, makes every complaint about arguments a app.UsageError, and lets
// no command take arguments silently.
func markUsageErrors(cmd *cobra.Command) {
	check := cmd.Args
	if check == nil {
		check = cobra.NoArgs
	}
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if err := check(cmd, args); err != nil {
			return app.Usage(cmd, argumentError(cmd, args, err))
		}
		return nil
	}
	if cmd.HasSubCommands() && !cmd.Runnable() {
		cmd.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	}
	for _, sub := range cmd.Commands() {
		markUsageErrors(sub)
	}
}

// flagError says what a flag takes, in place of the words of the parser that refused a value.
func flagError(cmd *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	if errors.As(err, &unknown) && unknown.GetSpecifiedShortnames() != "" && unknown.GetSpecifiedName() == "n" {
		return unknownShortN(cmd)
	}
	var bad *pflag.InvalidValueError
	if !errors.As(err, &bad) {
		return err
	}
	flag := bad.GetFlag()
	if flag.Shorthand == "n" && looksLikeNamespace(bad.GetValue()) {
		return fmt.Errorf("-n is short for --%s, and takes a number; to select a namespace, use --namespace %s", flag.Name, bad.GetValue())
	}
	switch flag.Value.Type() {
	case "bool":
		return fmt.Errorf("--%s takes no value, but got %q", flag.Name, bad.GetValue())
	case "int", "int64", "uint64":
		return fmt.Errorf("--%s %q: must be a whole number", flag.Name, bad.GetValue())
	}
	return fmt.Errorf("--%s: %w", flag.Name, bad.Unwrap())
}

// unknownShortN names the flags that -n may stand for, in a command that has no -n.
func unknownShortN(cmd *cobra.Command) error {
	text := "there is no flag -n; to select a namespace, use --namespace NAME"
	for _, name := range []string{"lines", "limit"} {
		if cmd.Flags().Lookup(name) != nil {
			return fmt.Errorf("%s, and for a number, use --%s", text, name)
		}
	}
	return errors.New(text)
}

// looksLikeNamespace reports whether a value is more likely a namespace than a mistyped number.
func looksLikeNamespace(value string) bool {
	return model.CheckName(input.Name(value)) == nil && strings.TrimLeft(value, "0123456789") == value
}

// checkHelp makes help refuse what is no command.
func checkHelp(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	help, _, err := root.Find([]string{"help"})
	if err != nil {
		return // cobra has none to check
	}
	help.Args = func(_ *cobra.Command, args []string) error {
		found, rest, err := root.Find(args)
		if err == nil && len(rest) > 0 {
			err = unknownCommand(found, rest[0])
		}
		return err
	}
}

// argumentError says what a command takes, in place of cobra's count.
func argumentError(cmd *cobra.Command, args []string, err error) error {
	switch {
	case cmd.Name() == "help":
		return err // it is about the command that was asked for
	case errors.As(err, new(app.ArgumentAdvice)):
		return err
	case cmd.HasSubCommands() && len(args) > 0 && !app.TakesJob(cmd, 0):
		return unknownCommand(cmd, args[0])
	case !strings.Contains(cmd.Use, " ") && len(args) > 0:
		return fmt.Errorf("%q takes no arguments, but got %q", cmd.CommandPath(), args[0])
	case cmd.HasParent():
		return fmt.Errorf("expected \"%s %s\", but got %s", cmd.Parent().CommandPath(), cmd.Use, render.Count(len(args), "argument"))
	default:
		return err
	}
}

func unknownCommand(cmd *cobra.Command, name string) error {
	cmd.SuggestionsMinimumDistance = 2
	text := fmt.Sprintf("unknown command %q", cmd.CommandPath()+" "+name)
	if near := cmd.SuggestionsFor(name); len(near) > 0 {
		text += "; did you mean " + strings.Join(near, " or ") + "?"
	}
	return errors.New(text)
}
