package runs

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

const asOneScript = "give the whole command line as one argument, which is a script"

// adviceForCommand rewords the advice that only the author of a job file can follow.
var adviceForCommand = strings.NewReplacer(
	`put its arguments into args, or `, "",
	`use a reference such as params.NAME or run.time, or `, "",
	`use driver = "shell" with the whole command line in command`, asOneScript,
	`command is the path`, "the first of several arguments is the path",
	`args are not read`, "several arguments are not read",
	`write literal("…")`, "put it in single quotes within a script",
	`use a reference, such as ${params.NAME} or ${formatdate("YYYY-MM-DD", run.time)}; in a template for another program, put the expression in parentheses`,
	`to pass this text on, divide its braces in a script, as in '{''{ ds }}'`,
	`write ${node.name} for the host, or ${params.NAME} for an instance`, "in a script, write $ROTA_NODE for the host",
	`set it in env, use $ROTA_PARAM_NAME for a parameter, and`, "set it in the script, and",
	`set command = "bash"`, "use bash",
	`set dir, or `, "",
	`, or set overlap instead`, "",
	`set overlap = "forbid", or `, "",
	`set dir instead of using`, "write the full path instead of",
	`these shards`, "the nodes",
	`max_failures`, "--max-failures (max_failures)",
	`max_parallel`, "--parallel (max_parallel)",
)

// checkJobOfCommand checks the job of an ad hoc command as an applied job is checked, and returns its warnings.
func checkJobOfCommand(spec *model.JobSpec) (warnings []string, err error) {
	if errs := spec.Validate(); len(errs) > 0 {
		errs[0].Path = strings.TrimPrefix(errs[0].Path, fmt.Sprintf("task %q ", commandTask))
		return nil, fmt.Errorf("%w: %s", model.ErrInvalid, errs[0].Error())
	}
	if errs := jobspec.Refusals(spec); len(errs) > 0 {
		return nil, fmt.Errorf("%w: %s", model.ErrInvalid, adviceForCommand.Replace(errs[0].Message))
	}
	findings := lint.Check(spec)
	for i, f := range findings {
		findings[i] = lint.Finding{Text: adviceForCommand.Replace(f.Text)}
	}
	return lint.Texts(findings), nil
}
