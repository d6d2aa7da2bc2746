package lint

import (
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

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
