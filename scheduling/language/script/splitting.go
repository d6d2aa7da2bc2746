package script

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

var (
	// openRange and closingRange match the text of a word before and after a bound of a brace expansion such as {1..5}.
	openRange    = lazyregexp.New(`\{[^{}]*\.\.$`)
	closingRange = lazyregexp.New(`^\.\..*\}`)
	// makesWords matches an expression that yields no word or several: a choice with an empty text or one with a space, a
	// template directive, or a list that is joined with spaces.
	makesWords = lazyregexp.New(`[?:]\s*"(?:[^"]* [^"]*)?"|%\{|^join\(" "`)
	// addsWords matches an expression that is meant to split the word of which it is a part.
	addsWords = lazyregexp.New(`[?:]\s*"(?: [^"]*|[^"]* )"|%\{`)
)

// expectsSplitting returns the problem of an unquoted use that was evidently meant to become several words, or "".
func (t *template) expectsSplitting(spec *model.JobSpec, u *use) string {
	word, _ := u.ancestor(1).(*syntax.Word)
	if _, isExpansion := u.ancestor(0).(*syntax.ParamExp); !isExpansion || word == nil || u.needsNoQuotes() {
		return ""
	}
	if u.patternCharacters() != "" {
		return isNoPattern
	}
	if openRange().MatchString(t.code[start(word):u.start]) || closingRange().MatchString(t.code[u.end:end(word)]) {
		return "is a variable to the shell, which does not expand braces around it: use seq"
	}
	const split = "pass it in env, as in env = { WORDS = … }, and write $WORDS without quotes"
	switch parent := u.ancestor(2).(type) {
	case *syntax.WordIter:
		if len(word.Parts) == 1 {
			return "is one value, so the loop would run only once: to split it at spaces, " + split
		}
	case *syntax.CallExpr:
		if len(parent.Args) == 1 && len(word.Parts) == 1 && strings.TrimSpace(t.code) == t.source(word) {
			return `is one value, and not a command line: pass it in env, as in env = { CODE = … }, and write eval "$CODE"`
		}
		if e := t.task.Expr(u.reference); e != nil && (len(word.Parts) == 1 && makesWords().MatchString(e.Source) || addsWords().MatchString(e.Source)) {
			return "is one argument, even if it is empty or has spaces: put it in double quotes if that is intended, or else " + split
		}
		if len(word.Parts) == 1 && slices.Contains(valuesInJob(spec, t.task, u.reference), "") {
			return "is one argument, even if it is empty: put it in double quotes if that is intended, or else " + split
		}
	case *syntax.ArrayElem:
	default:
		return t.expectsExpansion(spec, u, homeDirectory())
	}
	if u.reference == "shard.items" {
		return "is one argument, a list in JSON: put it in double quotes if that is intended, or use shard.item"
	}
	return t.expectsExpansion(spec, u, expandable())
}

var (
	homeDirectory = lazyregexp.New(`^~(?:/|$)`)
	// expandable matches a value that looks like a pattern for files, a home directory or a list of options.
	expandable = lazyregexp.New(`\*|^~(?:/|$)|^-\S+ \S`)
)

// expectsExpansion returns the problem of an unquoted use for which the job itself has a value that matches a pattern, or "".
func (t *template) expectsExpansion(spec *model.JobSpec, u *use, pattern *regexp.Regexp) string {
	values := valuesInJob(spec, t.task, u.reference)
	if i := slices.IndexFunc(values, pattern.MatchString); i >= 0 {
		return fmt.Sprintf("is one value, so the shell does not expand %.64q: put it in double quotes if that is intended, or else pass it in env, "+
			"as in env = { WORDS = … }, and write $WORDS without quotes; write a full path instead of ~", values[i])
	}
	return ""
}

// valuesInJob returns the values that a job lists for a reference.
func valuesInJob(spec *model.JobSpec, task *model.Task, reference string) []string {
	if reference == "shard.item" && task.Shards != nil {
		return task.Shards.Items
	}
	name, isParam := model.ParamReference(reference)
	switch p := spec.Param(name); {
	case !isParam || p == nil:
		return nil
	case len(p.OneOf) == 0 && p.Default != nil:
		return []string{*p.Default}
	default:
		return p.OneOf
	}
}
