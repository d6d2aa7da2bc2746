package script

import (
	"maps"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/input"
)

// A function describes a shell function that the script defines.
type function struct {
	decl *syntax.FuncDecl
	// reads says whether the first command reads "?" and "PIPESTATUS".
	reads map[string]bool
	// needs names the functions of rota that the rewritten body calls, separated by spaces.
	needs string
}

func (r *rewriter) declare(decl *syntax.FuncDecl) {
	if decl.Name != nil {
		first := firstCommand(decl.Body)
		r.functions[decl.Name.Value] = &function{decl: decl, reads: map[string]bool{"?": readsVariable(first, "?"), "PIPESTATUS": readsVariable(first, "PIPESTATUS")}}
	}
}

// functionsIn returns the script's functions that a declaration with the option -f names, and whether it exports them. A name
// that is not a literal may be any of them.
func (r *rewriter) functionsIn(decl *syntax.DeclClause) (named []*function, exports bool) {
	options, isOpen := "", false
	for _, arg := range decl.Args {
		switch text := r.code[start(arg):end(arg)]; {
		case strings.HasPrefix(text, "-"):
			options += text
		case r.functions[text] != nil:
			named = append(named, r.functions[text])
		case strings.ContainsAny(text, "$`\"'"):
			isOpen = true
		}
	}
	if !strings.Contains(options, "f") {
		return nil, false
	}
	if isOpen {
		named = slices.Collect(maps.Values(r.functions))
	}
	return named, decl.Variant.Value == "export" || strings.Contains(options, "x")
}

// prints reports whether a statement passes the text of the script's functions on, as in ssh HOST "$(declare -f NAME); NAME".
func (r *rewriter) prints(stmt *syntax.Stmt, decl *syntax.DeclClause) bool {
	named, exports := r.functionsIn(decl)
	prints := len(named) > 0 && !exports && !slices.ContainsFunc(stmt.Redirs, func(redirect *syntax.Redirect) bool {
		return redirect.Word.Lit() == "/dev/null" && (redirect.N == nil || redirect.N.Value == "1")
	})
	r.printsFunctions = r.printsFunctions || prints
	return prints
}

// plainFunctions returns a one-line assignment of the commands that give the defined functions their original text. The
// shell that receives them may not be bash.
func (r *rewriter) plainFunctions() string {
	var commands strings.Builder
	for _, name := range slices.Sorted(maps.Keys(r.functions)) {
		decl := r.functions[name].decl
		commands.WriteString("! declare -F " + name + " >/dev/null || " + r.code[start(decl):end(decl)] + "\n")
	}
	return "_rota_plain=" + strings.ReplaceAll(input.ShellQuote(commands.String()), "\n", `'$'\n''`) + "; "
}

// function rewrites the declaration of a function.
func (r *rewriter) function(decl *syntax.FuncDecl, p place) {
	if decl.Name == nil {
		return
	}
	f, before := r.functions[decl.Name.Value], len(r.edits)
	// Nothing reads the status of a function that only a trap calls.
	isHandler := r.handlers[decl.Name.Value] > 0 && r.mentions[decl.Name.Value] == 1+r.handlers[decl.Name.Value]
	r.statement(decl.Body, place{returns: !isHandler, lists: isHandler, inFunction: true, numbered: p.numbered, depth: p.depth})
	var insertions strings.Builder
	for _, e := range r.edits[before:] {
		insertions.WriteString(e.text)
	}
	f.needs = strings.Join(theLibrary().neededBy(f.needs+" "+insertions.String()), " ")
	if _, to := r.bounds(decl.Body); r.exportsAll && f.needs != "" {
		r.insertWords(to, "&& { [[ ! -o allexport ]] || export -f "+f.needs+"; } 2>/dev/null")
	}
}

// export adds to "export -f" the functions of rota that the exported ones call.
func (r *rewriter) export(decl *syntax.DeclClause) {
	if named, exports := r.functionsIn(decl); exports {
		var names strings.Builder
		for _, f := range named {
			names.WriteString(" " + f.needs)
		}
		r.insertWords(end(decl), strings.Join(theLibrary().neededBy(names.String()), " "))
	}
}
