package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// apidiff compares what packages export.
	apidiff    = "golang.org/x/exp/cmd/apidiff@v0.0.0-20261211212107-2c960c75c82f"
	modulePath = "github.com/rota-scheduler/rota"
	moduleRoot = "../.."
)

// TestReleasedPackages checks that programs that import the released packages still compile.
func TestReleasedPackages(t *testing.T) {
	t.Parallel()
	bin := t.TempDir()
	install := sync.OnceValue(func() error {
		_, err := goTool(bin, append(cluster.GoEnv(), "GOBIN="+bin), "go", "install", apidiff)
		return err
	})
	forEachRelease(t, func(t *testing.T, r release) {
		old, now := newGoModule(t, r.Sources(t)), newGoModule(t, moduleRoot)
		if err := install(); err != nil {
			t.Fatal(err)
		}
		if r.packages == nil {
			compareModules(t, filepath.Join(bin, "apidiff"), old, now)
		} else {
			comparePackages(t, filepath.Join(bin, "apidiff"), old, now, r.packages)
		}
	})
}

// goModule is a source tree of rota without the packages that nothing can import or that only
// tests use.
type goModule struct {
	t            *testing.T
	dir, overlay string
}

func newGoModule(t *testing.T, dir string) goModule {
	t.Helper()
	dir, err := filepath.Abs(dir)
	if err != nil {
		t.Fatal(err)
	}
	tmp := t.TempDir()
	original, replacement, overlay := filepath.Join(dir, "go.mod"), filepath.Join(tmp, "go.mod"), filepath.Join(tmp, "overlay.json")
	text, readErr := os.ReadFile(original)
	text = append(text, "\nignore ./test\nignore ./transport/httpapi/ui/build\n"...)
	list, err := json.Marshal(map[string]any{"Replace": map[string]string{original: replacement}})
	if err := errors.Join(readErr, err, os.WriteFile(replacement, text, 0o600), os.WriteFile(overlay, list, 0o600)); err != nil {
		t.Fatal(err)
	}
	return goModule{t: t, dir: dir, overlay: overlay}
}

// run runs a Go tool in the module and returns its standard output.
func (m goModule) run(program string, args ...string) string {
	m.t.Helper()
	out, err := goTool(m.dir, cluster.GoEnv("-overlay="+m.overlay), program, args...)
	if err != nil {
		m.t.Fatal(err)
	}
	return out
}

func goTool(dir string, env []string, program string, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = dir, env, &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %q: %w\n%s%s", filepath.Base(program), args, err, out, &stderr)
	}
	return string(out), nil
}

// comparePackages compares the packages of the first release one by one. The types that they
// share have moved from fsm to fsm/model, where their old names are aliases.
func comparePackages(t *testing.T, tool string, old, now goModule, packages map[string]string) {
	for before, after := range packages {
		export := filepath.Join(t.TempDir(), "export")
		old.run(tool, "-w", export, "./"+before)
		for line := range strings.Lines(now.run(tool, "-incompatible", export, "./"+after)) {
			switch {
			case before != after && (strings.HasSuffix(line, ": removed\n") || strings.HasPrefix(line, "- Format: ")): // it is not released itself
			case sameType(line):
			default:
				t.Errorf("%s: %s", before, line)
			}
		}
	}
}

var (
	changedType = regexp.MustCompile(`: changed from (.*) to (.*)\n$`)
	typePath    = regexp.MustCompile(`github\.com/rota-scheduler/rota/[\w/]+\.`)
)

// sameType reports whether a type that has changed differs only in the package that declares it.
func sameType(line string) bool {
	types := changedType.FindStringSubmatch(typePath.ReplaceAllString(line, ""))
	return types != nil && types[1] == types[2]
}

// compareModules compares all importable packages of a release with the current ones.
//
// apidiff cannot follow a type that has moved to another package behind an alias: it reports every
// use of the type as changed, and does not look at its fields and methods. Those reports are
// therefore dropped, and compareDeclarations makes the comparison instead.
func compareModules(t *testing.T, tool string, old, now goModule) {
	export := filepath.Join(t.TempDir(), "export")
	old.run(tool, "-m", "-w", export, modulePath)
	report := now.run(tool, "-m", "-incompatible", export, modulePath)
	moved := compareDeclarations(t, old.load(), now.load())
	for line := range strings.Lines(report) {
		change := changedType.FindStringSubmatch(line)
		switch {
		case change != nil && slices.ContainsFunc(identifier.FindAllString(change[1], -1), func(name string) bool { return moved[name] }):
		case newestVersion.MatchString(line):
		default:
			t.Error(strings.TrimSpace(line))
		}
	}
}

var (
	identifier = regexp.MustCompile(`\w+`)
	// newestVersion matches the constants whose values are meant to change between releases: the newest log format and
	// the newest protocol of the supervisor.
	newestVersion = regexp.MustCompile(`^- \./(fsm(/model)?\.Format|scheduling/executor/supervisor\.Version|cmd/rota/agent\.SupervisorProtocol): value changed`)
)

// load returns the module's importable packages by import path.
func (m goModule) load() map[string]*types.Package {
	m.t.Helper()
	exports := map[string]string{}
	// The pattern "./..." would not honor the ignore directives in the overlay.
	for line := range strings.Lines(m.run("go", "list", "-export", "-f", `{{if ne .Name "main"}}{{.ImportPath}} {{.Export}}{{end}}`, modulePath+"/...")) {
		if path, file, ok := strings.Cut(strings.TrimSpace(line), " "); ok && !strings.Contains(path+"/", "/internal/") {
			exports[path] = file
		}
	}
	loader := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
	packages := map[string]*types.Package{}
	for path := range exports {
		var err error
		if packages[path], err = loader.Import(path); err != nil {
			m.t.Fatal(err)
		}
	}
	if len(packages) < 50 {
		m.t.Fatalf("only %d packages were found in %s", len(packages), m.dir)
	}
	return packages
}

// compareDeclarations checks that every exported name, field and method keeps its type, where a
// moved type counts as equal to its alias. It returns the unqualified names of the moved types.
// Removed packages and package-level names are left to apidiff.
func compareDeclarations(t *testing.T, old, now map[string]*types.Package) map[string]bool {
	var pairs [][2]types.Object
	for path, pkg := range old {
		for _, name := range pkg.Scope().Names() {
			if token.IsExported(name) && now[path] != nil && now[path].Scope().Lookup(name) != nil {
				pairs = append(pairs, [2]types.Object{pkg.Scope().Lookup(name), now[path].Scope().Lookup(name)})
			}
		}
	}
	moves, moved := typeMoves{}, map[string]bool{}
	for _, pair := range pairs {
		before, after := namedBy(pair[0]), namedBy(pair[1])
		if before == nil || after == nil || qualified(before) == qualified(after) {
			continue
		}
		// Programs could name an internal type only by its alias, so such a type may move too.
		if before == pair[0] || strings.Contains(qualified(before), "/internal/") {
			moves[qualified(before)], moved[before.Name()] = qualified(after), true
		}
	}
	for _, pair := range pairs {
		after := moves.describe(pair[1])
		for member, before := range moves.describe(pair[0]) {
			if after[member] != before {
				t.Errorf("%s%s was %q and is %q", qualified(pair[0]), member, before, after[member])
			}
		}
	}
	return moved
}

// namedBy returns the defined type that a type declaration or an alias stands for, or nil for any other declaration.
func namedBy(o types.Object) *types.TypeName {
	_, isType := o.(*types.TypeName)
	if named, ok := types.Unalias(o.Type()).(*types.Named); ok && isType {
		return named.Obj()
	}
	return nil
}

func qualified(o types.Object) string {
	if o.Pkg() == nil {
		return o.Name()
	}
	return strings.TrimPrefix(o.Pkg().Path(), modulePath+"/") + "." + o.Name()
}

// typeMoves maps the qualified name of a moved type to its new qualified name.
type typeMoves map[string]string

// describe returns what callers can rely on in a declaration. The key is empty for the type of the
// declaration itself, and ".Name" for a field or method.
func (m typeMoves) describe(o types.Object) map[string]string {
	facts := map[string]string{"": m.format(o.Type())}
	switch o := o.(type) {
	case *types.Const:
		if o.Name() != "Format" && o.Name() != "SupervisorProtocol" && o.Pkg().Name()+"."+o.Name() != "supervisor.Version" {
			facts[" (value)"] = o.Val().ExactString()
		}
	case *types.TypeName:
		if named, ok := types.Unalias(o.Type()).(*types.Named); ok && named.TypeParams().Len() > 0 || o.IsAlias() && ok && named.TypeArgs().Len() > 0 {
			facts[""] = m.name(named.Obj()) // a generic alias instantiates its target
		}
		if fields, ok := o.Type().Underlying().(*types.Struct); ok {
			for field := range fields.Fields() {
				if field.Exported() {
					facts["."+field.Name()] = m.format(field.Type())
				}
			}
		} else {
			facts[" (underlying type)"] = m.format(o.Type().Underlying())
		}
		for suffix, receiver := range map[string]types.Type{"": o.Type(), " (pointer receiver)": types.NewPointer(o.Type())} {
			for method := range types.NewMethodSet(receiver).Methods() {
				if method.Obj().Exported() {
					facts["."+method.Obj().Name()+suffix] = m.format(method.Type())
				}
			}
		}
	}
	return facts
}

// name returns the current qualified name of a type.
func (m typeMoves) name(o *types.TypeName) string {
	if target, ok := m[qualified(o)]; ok {
		return target
	}
	return qualified(o)
}

// format prints a type without aliases and parameter names, with moved types under their new names.
func (m typeMoves) format(t types.Type) string {
	var parts []string
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		for argument := range t.TypeArgs().Types() {
			parts = append(parts, m.format(argument))
		}
		return strings.TrimSuffix(fmt.Sprint(m.name(t.Obj()), parts), "[]")
	case *types.Pointer:
		return "*" + m.format(t.Elem())
	case *types.Slice:
		return "[]" + m.format(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), m.format(t.Elem()))
	case *types.Map:
		return fmt.Sprintf("map[%s]%s", m.format(t.Key()), m.format(t.Elem()))
	case *types.Chan:
		return fmt.Sprintf("chan(%d) %s", t.Dir(), m.format(t.Elem()))
	case *types.Signature:
		return fmt.Sprintf("func%s %s variadic=%t", m.format(t.Params()), m.format(t.Results()), t.Variadic())
	case *types.Tuple:
		for v := range t.Variables() {
			parts = append(parts, m.format(v.Type()))
		}
		return "(" + strings.Join(parts, ", ") + ")"
	case *types.Interface:
		for method := range t.Methods() {
			parts = append(parts, method.Name()+" "+m.format(method.Type()))
		}
		return "interface{" + strings.Join(parts, "; ") + "}"
	default:
		return t.String()
	}
}
