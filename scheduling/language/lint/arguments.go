package lint

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Lists of programs and options, separated by spaces.
const (
	// remoteShells join their arguments and pass them to a shell.
	remoteShells = "ssh rsh pdsh pssh clush parallel watch ansible salt"
	// textTools take code or patterns, in which $ and * have their own meaning.
	textTools = "awk gawk mawk sed jq yq grep egrep fgrep rg envsubst make"
	// comparers have operators such as > of their own.
	comparers = "test [ expr tr"
	// fileTools expand no patterns in the names of files.
	fileTools = "rm mv cp ls cat tar gzip gunzip bzip2 xz zstd chmod chown chgrp touch du wc head tail shred ln rsync scp md5sum sha256sum"
	// patternTools expand patterns themselves.
	patternTools = "git gsutil gcloud s5cmd unzip 7z zip locate tmpreaper --wildcards"
	// patternOptions are followed by a pattern, and delimiterOptions by a character that separates fields.
	patternOptions   = "-name -iname -path -ipath -wholename -regex --exclude --include --glob --pattern"
	delimiterOptions = "-d -F -t -s --delimiter --separator --sep --field-separator"
)

var (
	// redirection matches an argument that is an operator of the shell, or a redirection to a file.
	redirection = lazyregexp.New(`^(?:[|;&<]|\|\||&&|\|&|[12&]?>>?|[12]?>&[12]|(?:[12&]?>>?|<) ?/[\w./-]+(?: 2>&1)?)$`)
	// codeOption matches the options that are followed by a script, a query or a format.
	codeOption = lazyregexp.New(`^(?:-[a-z]{0,3}[cer]|-Command|--(?:command|eval|execute|query|format|template|rsh))$`)
	// expansion finds a variable or a command substitution. Other uses of $ and backquotes occur in passwords and in SQL.
	expansion = lazyregexp.New("(?:^|[\\s=/:._@-])(\\$\\{?(\\w+)\\}?)|(\\$\\(\\w[^()]*\\)|`date [^`]*`)")
)

// checkArguments refuses the first argument that needs a shell, in a task that has none.
func (c *taskCheck) checkArguments() {
	// A wrapper such as sudo or timeout has the real program among its arguments, so every earlier word may be one.
	programs := programSet{env: c.task.Env}
	previous := c.task.Command
	for _, written := range c.task.Args {
		if programs.add(previous); programs.remoteShell {
			return
		}
		arg := withoutReferences(written)
		if problem := programs.problemOf(arg, previous, c.useShell()); problem != "" {
			c.reportf("args", "args are not read by a shell, so %s; %s", problem, useLiteral)
			return
		}
		previous = arg
	}
}

// programSet holds the properties of the programs that may receive an argument.
type programSet struct {
	shell, remoteShell, textTool, comparer, fileTool, patternTool, find bool
	// env is the environment of the task. A name in lower case counts as a variable only if it is set there.
	env map[string]string
}

func (p *programSet) add(word string) {
	name := programName(word)
	p.shell = p.shell || model.IsShell(word) || name == "su"
	p.remoteShell = p.remoteShell || oneOf(name, remoteShells)
	p.textTool = p.textTool || oneOf(name, textTools)
	p.comparer = p.comparer || oneOf(name, comparers)
	p.fileTool = p.fileTool || oneOf(name, fileTools)
	p.patternTool = p.patternTool || oneOf(name, patternTools)
	p.find = p.find || name == "find"
}

// problemOf returns why an argument does not have its intended effect, and what to write instead. It returns "" for an
// argument that may be meant literally.
func (p *programSet) problemOf(arg, previous, useShell string) string {
	if !strings.ContainsAny(arg, "|;&<>'\"~*$`") {
		return ""
	}
	shown := `"` + quote(arg) + `"`
	switch {
	case redirection().MatchString(arg):
		isDelimiter := len(arg) == 1 && arg != ">" && oneOf(previous, delimiterOptions)
		if isDelimiter || p.comparer || p.find && arg == ";" {
			return ""
		}
		return shown + " is passed to the program as an argument: " + useShell
	case oneOf(previous, patternOptions) && len(arg) > 2 && slices.Contains([]string{`''`, `""`}, arg[:1]+arg[len(arg)-1:]):
		return "the quotes in " + shown + " become a part of the pattern: remove them"
	case strings.HasPrefix(arg, "~/"):
		return "the ~ in " + shown + " is not expanded: write the full path"
	case p.isFilePattern(arg, previous):
		return shown + " is not expanded to the names of files: " + useShell
	case p.textTool, codeOption().MatchString(previous) && (p.shell || strings.ContainsAny(arg, " \n")):
		return ""
	}
	for _, found := range expansion().FindAllStringSubmatch(arg, -1) {
		if _, isSet := p.env[found[2]]; isSet || found[3] != "" || environmentName().MatchString(found[2]) {
			return quote(found[1]+found[3]) + " is not expanded: use a reference such as params.NAME or run.time, or " + useShell
		}
	}
	return ""
}

// isFilePattern reports whether an argument is a pattern for local files that its program is unlikely to expand.
func (p *programSet) isFilePattern(arg, previous string) bool {
	if !strings.Contains(arg, "*") || strings.ContainsAny(arg, " :=") || arg[0] == '-' || p.patternTool || oneOf(previous, patternOptions) {
		return false
	}
	isPath := strings.HasPrefix(arg, "/") || strings.HasPrefix(arg, "./")
	isCode := p.textTool && strings.ContainsAny(arg, `{}^$\`) || strings.Contains(arg, ".*")
	return p.fileTool || isPath && !isCode && !strings.HasPrefix(previous, "-")
}
