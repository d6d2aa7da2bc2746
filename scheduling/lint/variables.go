package lint

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The variables that rota sets, other than those of parameters. A test compares the lists with the executor.
const (
	commonVariables = "ROTA_NAMESPACE ROTA_JOB ROTA_RUN_ID ROTA_TASK ROTA_ATTEMPT ROTA_SCHEDULED_AT ROTA_RUN_TIME ROTA_RUN_ORIGINAL_TIME " +
		"ROTA_NODE ROTA_FENCE ROTA_MARK ROTA_UPSTREAM_RUN_ID ROTA_UPSTREAM_DAY ROTA_SHARD_INDEX ROTA_SHARD_COUNT ROTA_WORKSPACE ROTA_FILES_DIR"
	shardVariables = "ROTA_SHARD_START ROTA_SHARD_END ROTA_SHARD_NAME ROTA_SHARD_ITEM ROTA_SHARD_ITEMS ROTA_SHARD_ITEMS_FILE"
)

// The names and prefixes of variables that GitHub Actions, Jenkins, Nomad and GitLab set.
const (
	foreignVariables = "GITHUB_OUTPUT GITHUB_ENV GITHUB_WORKSPACE GITHUB_SHA GITHUB_REF GITHUB_RUN_ID BUILD_NUMBER BUILD_URL JOB_NAME WORKSPACE"
	foreignPrefixes  = "NOMAD_META_ NOMAD_ALLOC_ NOMAD_TASK_ NOMAD_JOB_ CI_COMMIT_ CI_PIPELINE_ CI_PROJECT_ CI_JOB_"
)

// maxUnsetVariables bounds the variables that are reported for one script.
const maxUnsetVariables = 3

// checkVariables reports variables that look as if the scheduler set them, but are empty.
func (c *taskCheck) checkVariables(s *script) {
	var unset []string
	readsFile := false
	syntax.Walk(s.file, func(node syntax.Node) bool {
		readsFile = readsFile || oneOf(commandOf(node), ". source eval")
		c.checkSubstitution(s, node)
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
		mayBeSet := strings.Contains(s.code, name+"=") || readsFile && !strings.HasPrefix(name, "ROTA_")
		if !mayBeSet {
			c.reportf(s.attribute, "$%s is not set, so the script reads an empty value: %s", quote(name), c.variableFix(name))
		}
	}
}

// checkSubstitution reports $(NAME), which Kubernetes replaces with a variable and a shell with the output of a command.
func (c *taskCheck) checkSubstitution(s *script, node syntax.Node) {
	substitution, ok := node.(*syntax.CmdSubst)
	if !ok || len(substitution.Stmts) != 1 || len(c.found) >= maxUnsetVariables {
		return
	}
	if words := wordsOf(substitution.Stmts[0].Cmd); len(words) == 1 && environmentName().MatchString(words[0]) {
		c.reportf(s.attribute, "$(%s) runs a command of that name: write $%[1]s for the variable", quote(words[0]))
	}
}

// checkOwnPath reports a script whose use of its own path cannot work.
func (c *taskCheck) checkOwnPath(s *script) {
	locks, findsDirectory := strings.Contains(s.code, "flock"), strings.Contains(s.code, "dirname")
	if s.attribute != "command" || !locks && !findsDirectory && !strings.Contains(s.code, "BASH_SOURCE") {
		return
	}
	name := ""
	syntax.Walk(s.file, func(node syntax.Node) bool {
		if p, ok := node.(*syntax.ParamExp); ok && name != "BASH_SOURCE" && oneOf(variableOf(p), "0 BASH_SOURCE") {
			name = variableOf(p)
		}
		return true
	})
	hasNeighbors := s.isFile && (len(c.task.Files)+len(c.spec.Files) > 1 || c.spec.UsesWorkspace(c.task))
	switch {
	case name == "":
	case name == "BASH_SOURCE" && !s.isFile:
		c.reportf(s.attribute, "$BASH_SOURCE is empty, because the script is not a file: "+
			"begin it with #!/bin/bash, do not set shell, and pass values in env instead of references ${…}")
	case locks && ownPathLock().MatchString(s.code):
		c.reportf(s.attribute, `a lock on $%s does not keep the runs of a job apart: remove it, and set overlap = "forbid" in the job`, name)
	case findsDirectory && !hasNeighbors && ownDirectory().MatchString(s.code):
		c.reportf(s.attribute, "the directory of $%s is not that of the job file, and has none of its files: set dir, or write the full path", name)
	}
}

var (
	ownPathLock  = lazyregexp.New(`(?:flock\b.*|<\s*"?)\$\{?(?:0|BASH_SOURCE)`)
	ownDirectory = lazyregexp.New(`dirname\b.*\$\{?(?:0|BASH_SOURCE)`)
)

// hasFallback reports whether an expansion such as ${NAME:-default} expects that its variable may be unset.
func hasFallback(op syntax.ParExpOperator) bool {
	return op >= syntax.AlternateUnset && op <= syntax.AssignUnsetOrNull
}

func isFromScheduler(name string) bool {
	for prefix := range strings.FieldsSeq("ROTA_ " + foreignPrefixes) {
		if strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return oneOf(name, foreignVariables)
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
