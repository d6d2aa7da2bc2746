package lint

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// inheritedVariables are those that a process gets from its node, and those that shells set.
const inheritedVariables = "PATH HOME USER LOGNAME SHELL LANG LC_ALL TZ TMPDIR PWD OLDPWD IFS PPID RANDOM SRANDOM SECONDS LINENO HOSTNAME HOSTTYPE OSTYPE " +
	"MACHTYPE UID EUID GROUPS OPTARG OPTIND REPLY MAPFILE PIPESTATUS FUNCNAME SHLVL SHELLOPTS DIRSTACK COPROC EPOCHSECONDS EPOCHREALTIME PS4 TERM"

// checkVariables reports the first variable that nothing sets, in a script that reads such a variable as empty text.
func (c *taskCheck) checkVariables(s *shellScript) {
	// An image, a login shell and a sourced file can set any variable.
	isOpen := c.task.DriverKind().Image || c.task.Env["BASH_ENV"] != "" || s.mentions('l', "--login") || strings.Contains(s.code, "export $(")
	var read []string
	settled := map[string]bool{}
	syntax.Walk(s.file, func(node syntax.Node) bool {
		isOpen = isOpen || oneOf(commandOf(node), ". source eval xargs")
		if p, ok := node.(*syntax.ParamExp); ok && p.Exp != nil { // as in ${NAME:-default}
			settled[variableOf(p)] = true
		} else if ok && c.looksUnset(variableOf(p)) {
			read = append(read, variableOf(p))
		}
		return true
	})
	if isOpen || len(read) == 0 || s.mentions('u', "nounset") {
		return
	}
	for _, word := range bareWord().FindAllStringSubmatch(s.code, -1) { // The script may assign it, as in "read NAME".
		settled[word[1]] = true
	}
	if i := slices.IndexFunc(read, func(name string) bool { return !settled[name] }); i >= 0 {
		c.reportf(s.attribute, `$%s is not set, so the script reads an empty value: set it in env, use $ROTA_PARAM_NAME for a parameter, and add "set -u"`, quote(read[i]))
	}
}

// bareWord matches a name that is not being expanded.
var bareWord = lazyregexp.New(`\$\{?[#!]?\w+|(\w+)`)

// looksUnset reports whether a name is meant to come from the environment, and is not in that of the task.
func (c *taskCheck) looksUnset(name string) bool {
	if _, inEnv := c.task.Env[name]; inEnv || strings.HasPrefix(name, "BASH") || strings.HasPrefix(name, "ZSH_") || strings.Contains(name, placeholder) {
		return false
	}
	switch {
	case strings.HasPrefix(name, model.ParamVariable("")):
		return !slices.ContainsFunc(c.spec.Params, func(p model.Param) bool { return model.ParamVariable(p.Name) == name })
	case strings.HasPrefix(name, "ROTA_SHARD_ITEM"):
		return c.task.Shards == nil
	case name == "ROTA_WORKSPACE":
		return !c.spec.UsesWorkspace(c.task)
	}
	return c.spec.Param(name) != nil || environmentName().MatchString(name) && !strings.HasPrefix(name, "ROTA_") && !oneOf(name, inheritedVariables)
}
