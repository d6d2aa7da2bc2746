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
		"ROTA_NODE ROTA_FENCE ROTA_MARK ROTA_UPSTREAM_RUN_ID ROTA_UPSTREAM_DAY ROTA_SHARD_INDEX ROTA_SHARD_COUNT ROTA_FILES_DIR"
	workspaceVariable = "ROTA_WORKSPACE"
	shardVariables    = "ROTA_SHARD_START ROTA_SHARD_END ROTA_SHARD_NAME ROTA_SHARD_ITEM ROTA_SHARD_ITEMS ROTA_SHARD_ITEMS_FILE"
)

// otherVariables are those that a process inherits from its node, and those that shells set.
const otherVariables = "PATH HOME USER LOGNAME SHELL LANG LC_ALL TZ TMPDIR PWD OLDPWD IFS PPID RANDOM SRANDOM SECONDS LINENO HOSTNAME HOSTTYPE OSTYPE " +
	"MACHTYPE UID EUID GROUPS OPTARG OPTIND REPLY MAPFILE PIPESTATUS FUNCNAME SHLVL SHELLOPTS DIRSTACK COPROC EPOCHSECONDS EPOCHREALTIME PS4 TERM"

// maxUnsetVariables bounds the variables that are reported for one script.
const maxUnsetVariables = 3

// checkVariables reports the variables that a script reads and that nothing sets. That can be known, because a process
// inherits only a few variables.
func (c *taskCheck) checkVariables(s *script) {
	var read []string
	settled := map[string]bool{}
	// An image, a login shell and a sourced file can set any variable.
	isOpen := c.task.DriverKind().Image || c.task.Env["BASH_ENV"] != "" || slices.ContainsFunc(s.options, isLoginOption)
	syntax.Walk(s.file, func(node syntax.Node) bool {
		isOpen = isOpen || setsAnyVariable(node)
		c.checkSubstitution(s, node)
		if p, ok := node.(*syntax.ParamExp); ok && (p.Exp != nil && hasFallback(p.Exp.Op) || p.Names != 0) {
			settled[variableOf(p)] = true
		} else if ok {
			read = append(read, variableOf(p))
		}
		return true
	})
	read = slices.DeleteFunc(read, func(name string) bool { return isOpen && !strings.HasPrefix(name, "ROTA_") || !c.looksUnset(name) })
	if len(read) == 0 {
		return
	}
	for _, word := range bareWord().FindAllStringSubmatch(s.code, -1) { // The script may assign it, as in "read NAME".
		settled[word[1]] = true
	}
	reported := 0
	for _, name := range read {
		if !settled[name] && reported < maxUnsetVariables {
			c.reportf(s.attribute, "$%s is not set, so the script reads an empty value: %s", quote(name), c.variableFix(name))
			settled[name], reported = true, reported+1
		}
	}
}

// bareWord matches a name that is not being expanded.
var bareWord = lazyregexp.New(`\$\{?[#!]?\w+|(\w+)`)

func isLoginOption(option string) bool {
	return option == "--login" || strings.HasPrefix(option, "-") && !strings.HasPrefix(option, "--") && strings.ContainsAny(option, "li")
}

// setsAnyVariable reports whether a command can set variables that the script does not name.
func setsAnyVariable(node syntax.Node) bool {
	if declaration, ok := node.(*syntax.DeclClause); ok {
		return slices.ContainsFunc(declaration.Args, func(a *syntax.Assign) bool { return a.Name == nil && a.Value != nil && a.Value.Lit() == "" })
	}
	return oneOf(commandOf(node), ". source eval")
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

// hasFallback reports whether an expansion such as ${NAME:-default} expects that its variable may be unset.
func hasFallback(op syntax.ParExpOperator) bool {
	return op >= syntax.AlternateUnset && op <= syntax.AssignUnsetOrNull
}

// looksUnset reports whether a name is meant to come from the environment, and is not in that of the task.
func (c *taskCheck) looksUnset(name string) bool {
	if _, inEnv := c.task.Env[name]; inEnv || strings.HasPrefix(name, "BASH") || strings.HasPrefix(name, "ZSH_") || strings.Contains(name, placeholder) {
		return false
	}
	if !environmentName().MatchString(name) && !strings.HasPrefix(name, "NOMAD_") && !strings.HasPrefix(name, "ROTA_") && c.spec.Param(name) == nil {
		return false
	}
	isParam := func(p model.Param) bool { return model.ParamVariable(p.Name) == name }
	isSet := oneOf(name, commonVariables) || oneOf(name, otherVariables) || c.task.Shards != nil && oneOf(name, shardVariables) ||
		name == workspaceVariable && c.spec.UsesWorkspace(c.task)
	return !isSet && !slices.ContainsFunc(c.spec.Params, isParam)
}

func (c *taskCheck) variableFix(name string) string {
	known := slices.AppendSeq(strings.Fields(commonVariables+" "+shardVariables+" "+workspaceVariable), maps.Keys(c.task.Env))
	for _, p := range c.spec.Params {
		known = append(known, model.ParamVariable(p.Name))
	}
	slices.Sort(known)
	param, isParam := strings.CutPrefix(name, model.ParamVariable(""))
	switch nearest := input.Nearest(name, known); {
	case oneOf(name, shardVariables):
		return "it exists only in a task with a shards block"
	case slices.Contains(known, model.ParamVariable(name)):
		return "write $" + model.ParamVariable(name)
	case name == "GITHUB_OUTPUT", name == "ROTA_OUTPUT":
		return "print the value as the last line, and read it in a later task as tasks.NAME.output"
	case oneOf(name, "WORKSPACE GITHUB_WORKSPACE CI_PROJECT_DIR NOMAD_ALLOC_DIR ROTA_WORKSPACE"):
		return "set workspace = true in the job; its tasks then share the working directory $ROTA_WORKSPACE"
	case nearest != "":
		return "write $" + nearest
	case isParam:
		return fmt.Sprintf("declare param %q {} in the job", strings.ToLower(quote(param)))
	}
	return "set it in env, or use $ROTA_PARAM_NAME for a parameter, $ROTA_RUN_ID or $ROTA_RUN_TIME for the run, and $ROTA_NODE for the node"
}
