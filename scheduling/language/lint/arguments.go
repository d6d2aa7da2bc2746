package lint

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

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
	patternTools = "git gsutil gcloud s5cmd unzip 7z zip locate tmpreaper"
	// codeOptions are followed by a script, a query or a format.
	codeOptions = "-c -lc -ec -e -r --command -Command --eval --execute --query --format --template --rsh"
	// delimiterOptions are followed by a character that separates fields.
	delimiterOptions = "-d -F -t -s --delimiter --separator --sep --field-separator"
	// findPatternOptions are followed by a pattern.
	findPatternOptions = "-name -iname -path -ipath -wholename -regex --exclude --include --glob --pattern"
)

// redirection matches an argument that is an operator of the shell, or a redirection to a file.
var redirection = lazyregexp.New(`^(?:[|;&<]|\|\||&&|\|&|[12&]?>>?|[12]?>&[12]|(?:[12&]?>>?|<) ?/[\w./-]+(?: 2>&1)?)$`)

// checkArguments reports the first argument that needs a shell, in a task that has none.
func (c *taskCheck) checkArguments() {
	words := []string{c.task.Command}
	for _, arg := range c.task.Args {
		words = append(words, withoutReferences(arg))
	}
	// A wrapper such as sudo or timeout has the real program among its arguments, so every earlier word may be one.
	var programs programSet
	for i := 1; i < len(words); i++ {
		if programs.add(words[i-1]); programs.remoteShell {
			return
		}
		if problem := c.argumentProblem(words[i], words[i-1], &programs); problem != "" {
			c.reportf("args", "args are not read by a shell, so %s", problem)
			return
		}
	}
}

// programSet holds the properties of the programs that may receive an argument.
type programSet struct {
	remoteShell, textTool, comparer, fileTool, patternTool, find bool
}

func (p *programSet) add(word string) {
	name := programName(word)
	p.remoteShell = p.remoteShell || oneOf(name, remoteShells)
	p.textTool = p.textTool || oneOf(name, textTools)
	p.comparer = p.comparer || oneOf(name, comparers)
	p.fileTool = p.fileTool || oneOf(name, fileTools)
	p.patternTool = p.patternTool || oneOf(name, patternTools)
	p.find = p.find || name == "find"
}

// argumentProblem returns why an argument does not have its intended effect, and what to write instead. It returns ""
// for an argument that may be meant literally.
func (c *taskCheck) argumentProblem(arg, previous string, programs *programSet) string {
	useShell := `use driver = "` + model.DriverShell + `" with the whole command line in command`
	if c.task.DriverKind().Image {
		useShell = `write command = "sh" and args = ["-c", "…"]`
	}
	shown := `"` + quote(arg) + `"`
	switch {
	case redirection().MatchString(arg):
		isDelimiter := len(arg) == 1 && arg != ">" && oneOf(previous, delimiterOptions)
		if isDelimiter || programs.comparer || programs.find && arg == ";" {
			return ""
		}
		return shown + " is passed to the program as an argument: " + useShell
	case oneOf(previous, findPatternOptions) && isQuoted(arg):
		return "the quotes in " + shown + " become a part of the pattern: remove them"
	case strings.HasPrefix(arg, "~/"):
		return "the ~ in " + shown + " is not expanded: write the full path"
	case isFilePattern(arg, previous, programs):
		return shown + " is not expanded to the names of files: " + useShell
	case programs.textTool, oneOf(previous, codeOptions) && strings.ContainsAny(arg, " \n"):
		return ""
	}
	if expansion := c.expansionIn(arg); expansion != "" {
		if name := strings.Trim(expansion, "$()"); strings.HasPrefix(expansion, "$(") && environmentName().MatchString(name) {
			useShell += ", and write $" + quote(name) + " there"
		}
		return quote(expansion) + " is not expanded: use a reference such as params.NAME or run.time, or " + useShell
	}
	return ""
}

func isQuoted(arg string) bool {
	return len(arg) > 2 && (arg[0] == '\'' || arg[0] == '"') && arg[len(arg)-1] == arg[0]
}

// isFilePattern reports whether an argument is a pattern for local files that its program is unlikely to expand.
func isFilePattern(arg, previous string, programs *programSet) bool {
	if !strings.Contains(arg, "*") || strings.ContainsAny(arg, " :=") || arg[0] == '-' {
		return false
	}
	if programs.patternTool || oneOf(previous, findPatternOptions) {
		return false
	}
	if programs.fileTool {
		return !strings.HasPrefix(previous, "--exclude") && previous != "--wildcards"
	}
	isPath := strings.HasPrefix(arg, "/") || strings.HasPrefix(arg, "./")
	isCode := programs.textTool && strings.ContainsAny(arg, `{}^$\`) || strings.Contains(arg, ".*")
	return isPath && !isCode && !strings.HasPrefix(previous, "-")
}

// expansionIn returns the first variable or command substitution in an argument, or "". Names in lower case count only
// if the task defines them, because passwords and query languages have such words too.
func (c *taskCheck) expansionIn(arg string) (found string) {
	if !strings.ContainsAny(arg, "$`") || len(arg) > maxScriptBytes {
		return ""
	}
	word, err := syntax.NewParser().Document(newShallowReader(arg))
	if err != nil || word == nil {
		return ""
	}
	first := slices.IndexFunc(word.Parts, func(part syntax.WordPart) bool {
		switch part := part.(type) {
		case *syntax.ParamExp:
			_, defined := c.task.Env[variableOf(part)]
			return defined || environmentName().MatchString(variableOf(part))
		case *syntax.CmdSubst:
			return !part.Backquotes || strings.Contains(sourceOf(arg, part), "date ") // SQL has backquotes too
		}
		return false
	})
	if first < 0 {
		return ""
	}
	return sourceOf(arg, word.Parts[first])
}

// environmentName matches the usual name of an environment variable.
var environmentName = lazyregexp.New(`^[A-Z][A-Z0-9_]+$`)
