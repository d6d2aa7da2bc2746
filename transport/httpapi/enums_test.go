package httpapi

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/scheduling/importer"
	"github.com/rota-scheduler/rota/scheduling/importer/crontab"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestTablesNameRealFields checks that no enum or required field is lost because its field was renamed.
func TestTablesNameRealFields(t *testing.T) {
	published := publishedTextKeys()
	for key := range fieldEnums {
		if !published[key] {
			t.Errorf("fieldEnums lists %s, which is not a field of the API", key)
		}
	}
	for key, names := range requiredInRequests {
		for _, name := range names {
			if !published[key+"."+name] {
				t.Errorf("requiredInRequests lists %s.%s, which is not a field of the API", key, name)
			}
		}
	}
}

// TestLiteralEnums compares the enums that are written as literals with the packages that define the values.
func TestLiteralEnums(t *testing.T) {
	for key, want := range map[string][]string{
		"api.CronTime.dst":          {cron.Gap, cron.Fold},
		"api.ImportRequest.cron":    {crontab.Debian, crontab.Cronie},
		"api.ImportRequest.format":  importer.Formats(),
		"api.ImportRequest.kind":    {crontab.User, crontab.System, crontab.Anacron},
		"model.ImportNote.level":    {draft.Warning, draft.Partial, draft.Paused, draft.LeftOut},
		"model.Schedule.dst_gap":    {string(cron.GapRun), string(cron.GapSkip)},
		"model.Schedule.dst_repeat": {string(cron.RepeatOnce), string(cron.RepeatBoth)},
	} {
		if diff := cmp.Diff(want, fieldEnums[key]); diff != "" {
			t.Errorf("%s (-want +got):\n%s", key, diff)
		}
	}
}

// TestEnumsListWholeGroups fails if a constant is added to a group that enums.go lists by name, but not to enums.go.
// A group is the constants of one declaration whose names begin with the same word, such as PullAlways and PullNever.
func TestEnumsListWholeGroups(t *testing.T) {
	// These groups are listed only in part, or completely through a function of their package.
	partial := []string{"model.Driver", "model.Trigger", "model.Event", "api.Event", "api.Check"}
	listed := map[string]bool{}
	ast.Inspect(parseSource(t, "enums.go"), func(n ast.Node) bool {
		if selector, ok := n.(*ast.SelectorExpr); ok {
			if pkg, ok := selector.X.(*ast.Ident); ok {
				listed[pkg.Name+"."+selector.Sel.Name] = true
			}
		}
		return true
	})
	for _, dir := range []string{"../api", "../../fsm/model"} {
		files, err := filepath.Glob(filepath.Join(dir, "*.go"))
		if err != nil || len(files) == 0 {
			t.Fatalf("no sources in %s: %v", dir, err)
		}
		for _, name := range files {
			file := parseSource(t, name)
			for _, decl := range file.Decls {
				for prefix, group := range constantGroups(file.Name.Name, decl) {
					missing := slices.DeleteFunc(slices.Clone(group), func(name string) bool { return listed[name] })
					if len(missing) > 0 && len(missing) < len(group) && !slices.Contains(partial, prefix) {
						t.Errorf("enums.go lists some constants of %s*, but not %s", prefix, strings.Join(missing, ", "))
					}
				}
			}
		}
	}
}

func parseSource(t *testing.T, name string) *ast.File {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

var firstWord = regexp.MustCompile(`^[A-Z][a-z]+`)

// constantGroups returns the qualified names of the exported constants of a declaration, by their first word.
func constantGroups(pkg string, decl ast.Decl) map[string][]string {
	groups := map[string][]string{}
	if decl, ok := decl.(*ast.GenDecl); ok && decl.Tok == token.CONST {
		for _, spec := range decl.Specs {
			name := spec.(*ast.ValueSpec).Names[0].Name
			if word := firstWord.FindString(name); word != "" {
				groups[pkg+"."+word] = append(groups[pkg+"."+word], pkg+"."+name)
			}
		}
	}
	return groups
}

// TestParameterEnums checks that each GET route accepts exactly the values that its parameters declare, and that a
// list may be given both with commas and by repeating the parameter.
func TestParameterEnums(t *testing.T) {
	w, run := withRun(t, 1)
	w.logs.text = "hello\n"
	for _, r := range w.api.table() {
		if r.method != "GET" || r.path == "/v1/events" || r.path == api.MonitorPath { // the last two never end
			continue
		}
		path := strings.NewReplacer("{name}", w.store.Read().Run(run).Job, "{id}", run).Replace(r.path)
		for key := range strings.FieldsSeq(r.about.parameters) {
			name, _, _ := strings.Cut(key, ":")
			prefix := path + "?expr=@daily&" + name + "="
			if strings.HasSuffix(path, "/matches") {
				prefix = path + "?grep=end&" + name + "="
			}
			var values, accepted []string
			switch like := parameters[key].like.(type) {
			case oneOf:
				values, accepted = like, like
			case commaList:
				values, accepted = like, []string{strings.Join(like, ","), strings.Join(like, "&"+name+"=")}
			}
			if len(values) == 0 {
				continue
			}
			for _, value := range accepted {
				if rec := w.call("GET", prefix+value, nil); rec.Code == 400 {
					t.Errorf("%s%s: %s", prefix, value, rec.Body)
				}
			}
			refusal := w.call("GET", prefix+"other", nil)
			if want := "use one of " + strings.Join(values, ", ") + `"`; name != "stream" && !strings.Contains(refusal.Body.String(), want) {
				t.Errorf("%sother: %d %s, but the document declares %q", prefix, refusal.Code, refusal.Body, values)
			}
		}
	}
}
