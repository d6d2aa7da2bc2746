package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// WithValues checks the values of an attempt against their places in its script, and returns the task to run. written is
// the task in the job, and expanded the result of [Bind] with its references replaced. value returns that of a param.
func WithValues(written, expanded *model.Task, params []model.Param, value func(reference string) (string, bool)) (*model.Task, error) {
	code, interpreter := expanded.Script()
	if code == "" || !model.IsShell(interpreter[0]) {
		return expanded, nil
	}
	numbers := map[string]string{}
	for _, p := range params {
		if text, _ := value("params." + p.Name); p.Type == model.ParamNumber && isMisread(text) {
			numbers[model.ParamVariable(p.Name)] = text
		}
	}
	sources := written.Env
	if written.ScriptReferences == model.ReferencesQuoted && written.HasScriptReferences() && mayMatter(code, expanded.Env) {
		t, err := newTemplate(written)
		if err == nil {
			err = t.checkPatterns(expanded.Env)
		}
		if err != nil {
			return nil, err
		}
		sources = t.environment()
	}
	for name, text := range sources {
		isText := slices.ContainsFunc(params, func(p model.Param) bool { return p.Type != model.ParamNumber && text == "${params."+p.Name+"}" })
		if isMisread(expanded.Env[name]) && strings.Contains(text, "${") && !isText {
			numbers[name] = expanded.Env[name]
		}
	}
	if len(numbers) == 0 {
		return expanded, nil
	}
	code, err := inDecimal(code, numbers, !model.MayBeDash(interpreter[0]))
	return expanded.WithScript(code), err
}

// mayMatter spares most attempts the parser.
func mayMatter(code string, env map[string]string) bool {
	for _, value := range env {
		if isMisread(value) {
			return true
		}
	}
	return strings.Contains(code, "case") || strings.Contains(code, "[[")
}

// isMisread reports whether a text is a number that the arithmetic of a shell reads as another, or not at all.
func isMisread(text string) bool {
	if text == "" || strings.Trim(text, "+-0123456789.eE") != "" {
		return false
	}
	_, err := strconv.ParseFloat(text, 64)
	decimal, _ := strconv.ParseInt(text, 10, 64)
	read, readErr := strconv.ParseInt(text, 0, 64)
	return err == nil && (readErr != nil || read != decimal)
}

// checkPatterns rejects a value that looks like a pattern where it would be compared as text. Only a job that was stored
// before 0.7.0 has such a use.
func (t *template) checkPatterns(env map[string]string) error {
	for i := range t.uses {
		u := &t.uses[i]
		name := strings.Trim(t.code[u.start:u.end], "${?}")
		if special := u.patternCharacters(); strings.ContainsAny(env[name], special) {
			return t.errorAt(u, isNoPattern)
		}
	}
	return nil
}

const isNoPattern = "is compared as text, and never as a pattern: put it in double quotes if that is intended, or else pass it in env, " +
	"as in env = { PATTERN = … }, and write $PATTERN without quotes"

// patternCharacters returns the characters that are special where an unquoted use stands, if that is a pattern.
func (u *use) patternCharacters() string {
	word, _ := u.ancestor(1).(*syntax.Word)
	if _, isExpansion := u.ancestor(0).(*syntax.ParamExp); !isExpansion || word == nil {
		return ""
	}
	switch parent := u.ancestor(2).(type) {
	case *syntax.CaseItem:
		return "*?[|"
	case *syntax.BinaryTest:
		if parent.Y == word && parent.Op == syntax.TsReMatch {
			return `*?[|+^$({\`
		}
		if parent.Y == word && slices.Contains([]syntax.BinTestOperator{syntax.TsMatch, syntax.TsMatchShort, syntax.TsNoMatch}, parent.Op) {
			return "*?[("
		}
	}
	return ""
}

// inDecimal makes the arithmetic of a script read some variables as decimal numbers, and fails where it cannot. It follows
// the numbers through assignments. hasBases is true if the shell knows the prefix 10#.
func inDecimal(code string, numbers map[string]string, hasBases bool) (string, error) {
	file, err := Parse(code, syntax.LangBash)
	if err != nil {
		return code, nil //nolint:nilerr // the script has no references, and the shell may still accept it
	}
	var edits []edit
	converted := map[string]int{} // the offset at which the script has converted a variable, as with m=$((10#$m))
	walk(file, func(ancestors []syntax.Node) {
		u := use{ancestors: ancestors}
		word, isWord := u.ancestor(0).(*syntax.Word)
		if !isWord || err != nil {
			return
		}
		name, isBare := variableIn(word), word.Lit() != ""
		value := numbers[name]
		if at, ok := converted[name]; ok && at < start(word) {
			value = ""
		}
		if a, ok := u.ancestor(1).(*syntax.Assign); ok && a.Value == word && a.Name != nil && !isBare {
			if value != "" {
				numbers[a.Name.Value] = value
			} else if readsVariable(word, a.Name.Value) {
				converted[a.Name.Value] = end(word)
			}
		}
		switch isDigits := strings.Trim(value, "0123456789") == ""; {
		case value == "", isIndex(u.ancestor(1)) && strings.Contains(code, " -A"): // the index of an associative array is text
		case u.isArithmetic() && isDigits && hasBases && !isBare && value[0] == '0':
			edits = append(edits, edit{at: start(word), text: "10#"})
		case u.isArithmetic(), !isBare && misreads(code, u.ancestor(1), value):
			err = fmt.Errorf("line %d of the script calculates with a value that the shell does not read as a decimal integer: "+
				"pass it without a fraction or leading zeros, or write 10#$NAME to allow those zeros", word.Pos().Line())
		}
	})
	return insertAll(code, edits), err
}

func isIndex(parent syntax.Node) bool {
	switch parent.(type) {
	case *syntax.ParamExp, *syntax.Assign, *syntax.ArrayElem:
		return true
	}
	return false
}

// variableIn returns the name that a word consists of, with or without $ and double quotes, or "".
func variableIn(word *syntax.Word) string {
	parts := word.Parts
	if quoted, ok := parts[0].(*syntax.DblQuoted); ok && len(parts) == 1 {
		parts = quoted.Parts
	}
	if len(parts) != 1 {
		return ""
	}
	p, ok := parts[0].(*syntax.ParamExp)
	if !ok || p.Param == nil || p.Length || p.Slice != nil || p.Repl != nil || p.Exp != nil && p.Exp.Op > syntax.AssignUnsetOrNull {
		return word.Lit()
	}
	return p.Param.Value
}

var integerFormat = lazyregexp.New(`%[-+ 0-9']*[di]`)

// misreads reports whether a node is a command that needs an integer, and would not read a value as one. The command test reads
// leading zeros as decimal, and printf as octal.
func misreads(code string, node syntax.Node, value string) bool {
	words := Words(node)
	switch {
	case len(words) == 0:
		return false
	case words[0] == "printf":
		return integerFormat().MatchString(code[start(node):end(node)])
	}
	compares := slices.ContainsFunc(numericTests, func(op syntax.BinTestOperator) bool { return slices.Contains(words, op.String()) })
	return (words[0] == "[" || words[0] == "test") && compares && strings.ContainsAny(value, ".eE")
}
