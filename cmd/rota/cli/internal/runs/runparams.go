package runs

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// paramsOf parses NAME=VALUE pairs.
func paramsOf(pairs []string) (map[string]string, error) {
	params := make(map[string]string, len(pairs))
	for _, pair := range pairs {
		name, value, ok := strings.Cut(pair, "=")
		if !ok || name == "" {
			return nil, fmt.Errorf("--param %q: must have the form NAME=VALUE", pair)
		}
		name = input.Name(name)
		if _, twice := params[name]; twice {
			return nil, fmt.Errorf("--param %s is given twice", name)
		}
		params[name] = value
	}
	return params, nil
}

// askParams reads the values of the named parameters from the terminal, or that of one from standard input. They then
// appear neither in the list of processes nor in the history of the shell.
func askParams(cmd *cobra.Command, client *api.Client, key model.JobKey, names []string, params map[string]string) error {
	if len(names) == 0 {
		return nil
	}
	if in, _ := cmd.InOrStdin().(*os.File); len(names) > 1 && (in == nil || !render.IsTerminal(in)) {
		return app.Usagef(cmd, "--ask-param can read only one value from standard input that is not a terminal")
	}
	job, err := client.Job(cmd.Context(), key, 0)
	if err != nil {
		return err
	}
	for _, name := range names {
		name = input.Name(name)
		if _, twice := params[name]; twice || strings.Contains(name, "=") {
			return app.Usagef(cmd, "--ask-param takes only the name of a param that has no value yet")
		}
		if p := cmp.Or(job.Spec, &model.JobSpec{}).Param(name); p == nil || !p.Sensitive {
			return fmt.Errorf("job %s has no sensitive param %q, so everyone who can read the run would see the value: "+
				"set sensitive = true in the param, or use --param", key, name)
		}
		value, err := app.ReadHidden(cmd, "Value of "+name, model.MaxRunParamBytes+1)
		if err != nil {
			return fmt.Errorf("read the value of param %s: %w", name, err)
		}
		params[name] = strings.TrimSuffix(strings.TrimSuffix(string(value), "\n"), "\r")
	}
	return nil
}

// withParamAdvice adds the flag that sets a parameter to the error for a missing parameter.
func withParamAdvice(cmd *cobra.Command, client *api.Client, key model.JobKey, err error) error {
	reason, name := api.ErrorReason(err)
	if reason != api.ReasonMissingParam {
		return err
	}
	if job, _ := client.Job(cmd.Context(), key, 0); job.Spec != nil && job.Spec.Param(name) != nil && job.Spec.Param(name).Sensitive {
		return fmt.Errorf("%w: use --ask-param %s", err, name)
	}
	return fmt.Errorf("%w: use --param %s=VALUE", err, name)
}
