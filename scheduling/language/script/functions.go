package script

import (
	"maps"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// A function is one that a script defines.
type function struct {
	body *syntax.Stmt
	// reads says whether the first command reads "?" and "PIPESTATUS".
	reads map[string]bool
	// isPrinted is true if the script passes the function's text on, as in ssh HOST "$(declare -f NAME); NAME". It is then not
	// rewritten, because the other shell may not be bash.
	isPrinted bool
	// needs names the functions of rota that the rewritten body calls, separated by spaces.
	needs string
}

func (r *rewriter) declare(decl *syntax.FuncDecl) {
	if decl.Name != nil {
		first := firstCommand(decl.Body)
		r.functions[decl.Name.Value] = &function{body: decl.Body, reads: map[string]bool{"?": readsVariable(first, "?"), "PIPESTATUS": readsVariable(first, "PIPESTATUS")}}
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
		default:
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

func (r *rewriter) notePrinted(decl *syntax.DeclClause) {
	named, exports := r.functionsIn(decl)
	if rest := strings.TrimLeft(r.code[end(decl):], " &>"); exports || strings.HasPrefix(rest, "/dev/null") {
		return
	}
	for _, f := range named {
		f.isPrinted = true
	}
}

// function rewrites the declaration of a function.
func (r *rewriter) function(decl *syntax.FuncDecl, p place) {
	if decl.Name == nil || r.functions[decl.Name.Value].isPrinted {
		return
	}
	f, before := r.functions[decl.Name.Value], len(r.edits)
	r.statement(decl.Body, place{returns: true, inFunction: true, numbered: p.numbered, depth: p.depth})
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
