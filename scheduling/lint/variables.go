package lint

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The variables that rota sets, other than those of parameters. A test compares the lists with the executor.
const (
	commonVariables = "ROTA_NAMESPACE ROTA_JOB ROTA_RUN_ID ROTA_TASK ROTA_ATTEMPT ROTA_SCHEDULED_AT ROTA_RUN_TIME ROTA_RUN_ORIGINAL_TIME " +
		"ROTA_NODE ROTA_FENCE ROTA_MARK ROTA_UPSTREAM_RUN_ID ROTA_UPSTREAM_DAY ROTA_SHARD_INDEX ROTA_SHARD_COUNT ROTA_WORKSPACE ROTA_FILES_DIR"
	shardVariables = "ROTA_SHARD_START ROTA_SHARD_END ROTA_SHARD_NAME ROTA_SHARD_ITEM ROTA_SHARD_ITEMS ROTA_SHARD_ITEMS_FILE"
)

// foreignVariables are set by GitHub Actions. So is every variable of Nomad that begins with NOMAD_META_ or NOMAD_ALLOC_.
const foreignVariables = "GITHUB_OUTPUT GITHUB_ENV GITHUB_WORKSPACE GITHUB_SHA GITHUB_REF GITHUB_RUN_ID"

// maxUnsetVariables bounds the variables that are reported for one script.
const maxUnsetVariables = 3

// checkVariables reports variables that look as if the scheduler set them, but are empty.
func (c *taskCheck) checkVariables(s *script) {
	var unset []string
	syntax.Walk(s.file, func(node syntax.Node) bool {
		p, ok := node.(*syntax.ParamExp)
		if !ok || p.Exp != nil && hasFallback(p.Exp.Op) || p.Names != 0 {
			return true
		}
		if name := variableOf(p); isFromScheduler(name) && !slices.Contains(unset, name) && !c.isSet(name) {
			unset = append(unset, name)
		}
		return len(unset) < maxUnsetVariables
	})
	for _, name := range unset[:min(len(unset), maxUnsetVariables)] {
		if !strings.Contains(s.code, name+"=") {
			c.reportf(s.attribute, "$%s is not set, so the script reads an empty value: %s", quote(name), c.variableFix(name))
		}
	}
}

// hasFallback reports whether an expansion such as ${NAME:-default} expects that its variable may be unset.
func hasFallback(op syntax.ParExpOperator) bool {
	return op >= syntax.AlternateUnset && op <= syntax.AssignUnsetOrNull
}

func isFromScheduler(name string) bool {
	for _, prefix := range [...]string{"ROTA_", "NOMAD_META_", "NOMAD_ALLOC_"} {
		if strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return strings.HasPrefix(name, "GITHUB_") && oneOf(name, foreignVariables)
}

// isSet reports whether the task's process can have a variable.
func (c *taskCheck) isSet(name string) bool {
	_, inEnv := c.task.Env[name]
	isParam := func(p model.Param) bool { return model.ParamVariable(p.Name) == name }
	return inEnv || oneOf(name, commonVariables) || c.task.Shards != nil && oneOf(name, shardVariables) || slices.ContainsFunc(c.spec.Params, isParam)
}

func (c *taskCheck) variableFix(name string) string {
	known := slices.AppendSeq(strings.Fields(commonVariables+" "+shardVariables), maps.Keys(c.task.Env))
	for _, p := range c.spec.Params {
		known = append(known, model.ParamVariable(p.Name))
	}
	slices.Sort(known)
	param, isParam := strings.CutPrefix(name, model.ParamVariable(""))
	switch nearest := input.Nearest(name, known); {
	case oneOf(name, shardVariables):
		return "it exists only in a task with a shards block"
	case nearest != "":
		return "write $" + nearest
	case isParam:
		return fmt.Sprintf("declare param %q {} in the job", strings.ToLower(quote(param)))
	case name == "GITHUB_OUTPUT":
		return "print the value as the last line, and read it in a later task as tasks.NAME.output"
	}
	return `a parameter is $ROTA_PARAM_NAME, and the time of the run is $ROTA_RUN_TIME; pass any other value in env, as in env = { DAY = formatdate("YYYY-MM-DD", run.time) }`
}
