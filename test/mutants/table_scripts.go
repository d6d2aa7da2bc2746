package main

// scriptMutants break the way in which scripts run and get their values.
var scriptMutants = []mutant{
	{
		name: "script-continues", breaks: "a script continues after a failed pipe.",
		promise: "a script stops at the first command or pipe that fails.",
		edits:   []edit{{"fsm/model/script.go", `DefaultShell = "bash -euo pipefail"`, `DefaultShell = "bash -eu"`}},
		test:    "^TestLaunch$", in: "./scheduling/language/script",
	},
	{
		name: "early-reader-fails-pipe", breaks: "a pipe is false when grep -q has stopped reading.",
		promise: "a script in which nothing fails behaves as it does under plain bash.",
		edits:   []edit{{"scheduling/language/script/wrappers.go", `return !hasOwnPipefail && `, `return hasOwnPipefail && `}},
		test:    "^TestScriptsFollowPlainBash$", in: "./scheduling/language/script",
	},
	{
		name: "substitution-hides-failure", breaks: "a command starts although its argument has failed.",
		promise: "a script stops at a failure that it does not test.",
		edits:   []edit{{"scheduling/language/script/substitutions.go", `if context != "" {`, `if context == "tested" {`}},
		test:    "^TestScriptsFollowPlainBash$", in: "./scheduling/language/script",
	},
	{
		name: "document-expands-text", breaks: "a quoted here-document with a reference runs its backquotes.",
		promise: "a reference in a script is one value, and changes nothing else.",
		edits:   []edit{{"scheduling/language/script/bind.go", " || c == '`':", ":"}},
		test:    "^TestAReferenceIsExactlyItsValue$", in: "./scheduling/language/script",
	},
	{
		name: "arithmetic-runs-params", breaks: "an operator's parameter may run a command in the arithmetic of bash.",
		promise: "an operator's value does not become a command.",
		edits:   []edit{{"fsm/model/paramrights.go", "return s.checkArithmetic(given)", "return nil"}},
		test:    "^TestCheckCode$", in: "./fsm",
	},
	{
		name: "evaluated-reference-accepted", breaks: "a parameter may be an argument of eval.",
		promise: "a reference is refused where a shell would evaluate it.",
		edits:   []edit{{"scheduling/language/script/evaluated.go", `words[0] == "eval" || `, ``}},
		test:    "^TestRefusedScripts$", in: "./scheduling/language/script",
	},
}
