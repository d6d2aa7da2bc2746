package lsp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/sourcegraph/jsonrpc2"
	protocol "github.com/tliron/glsp/protocol_3_16"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// editor is a client of a server whose root directory is dir.
type editor struct {
	t         testing.TB
	dir       string
	conn      *jsonrpc2.Conn
	published chan protocol.PublishDiagnosticsParams
	ended     chan error
}

// startEditor writes files into a new directory, and starts a server for it.
func startEditor(t testing.TB, files map[string]string) *editor {
	t.Helper()
	e := connectEditor(t, files)
	e.call("initialize", object{"rootUri": e.uri(""), "capabilities": object{}}, nil)
	return e
}

// connectEditor is like startEditor, but does not initialize the server.
func connectEditor(t testing.TB, files map[string]string) *editor {
	t.Helper()
	e := &editor{t: t, dir: filepath.Join(t.TempDir(), "my jobs"), published: make(chan protocol.PublishDiagnosticsParams, 100), ended: make(chan error, 1)}
	for name, text := range files {
		e.write(name, text)
	}
	own, servers := net.Pipe()
	go func() { e.ended <- Serve(t.Context(), servers, Options{Log: slog.DiscardHandler}) }()
	receive := func(_ context.Context, _ *jsonrpc2.Conn, request *jsonrpc2.Request) (any, error) {
		var params protocol.PublishDiagnosticsParams
		err := json.Unmarshal(*request.Params, &params)
		e.published <- params
		return nil, err
	}
	e.conn = jsonrpc2.NewConn(t.Context(), jsonrpc2.NewBufferedStream(own, jsonrpc2.VSCodeObjectCodec{}), jsonrpc2.HandlerWithError(receive))
	return e
}

type object = map[string]any

func (e *editor) write(name, text string) {
	e.t.Helper()
	path := filepath.Join(e.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
		e.t.Fatal(err)
	}
}

func (e *editor) uri(name string) string {
	return (&url.URL{Scheme: "file", Path: filepath.Join(e.dir, name)}).String()
}

func (e *editor) call(method string, params, result any) {
	e.t.Helper()
	if err := e.conn.Call(e.t.Context(), method, params, result); err != nil {
		e.t.Fatalf("%s: %v", method, err)
	}
}

// notify sends a notification about a document, and returns the diagnostics that follow, one on each line.
func (e *editor) notify(method string, params object) string {
	e.t.Helper()
	if err := e.conn.Notify(e.t.Context(), "textDocument/"+method, params); err != nil {
		e.t.Fatal(err)
	}
	var lines []string
	select {
	case published := <-e.published:
		for _, d := range published.Diagnostics {
			lines = append(lines, fmt.Sprintf("%d:%d-%d severity %d: %s", d.Range.Start.Line, d.Range.Start.Character, d.Range.End.Character, *d.Severity, d.Message))
		}
	case <-time.After(time.Minute):
		e.t.Fatalf("no diagnostics after %s", method)
	}
	return strings.Join(lines, "\n")
}

func (e *editor) open(name, text string) string {
	e.t.Helper()
	return e.notify("didOpen", object{"textDocument": object{"uri": e.uri(name), "text": text}})
}

func (e *editor) change(name, text string) string {
	e.t.Helper()
	return e.notify("didChange", object{"textDocument": object{"uri": e.uri(name)}, "contentChanges": []object{{"text": text}}})
}

// ask sends a request about a position, and returns the response as JSON.
func (e *editor) ask(method, name string, line, character int) string {
	e.t.Helper()
	var result json.RawMessage
	e.call("textDocument/"+method, object{"textDocument": object{"uri": e.uri(name)}, "position": object{"line": line, "character": character}}, &result)
	return string(result)
}

func expect(t *testing.T, got, want string) {
	t.Helper()
	if (got == "") != (want == "") || !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func jobWith(lines string) string { return "job \"j\" {\n  task \"t\" {\n" + lines + "\n  }\n}\n" }

func TestDiagnostics(t *testing.T) {
	e := startEditor(t, nil)
	expect(t, e.open("j.hcl", jobWith(`command = "true"`)), "")
	for text, want := range map[string]string{
		jobWith("command = \"true\"\r\nneeds = []"):                 `3:0-5 severity 1: Unsupported argument: An argument named "needs" is not expected here. Use "depends_on"`,
		jobWith("command = \"true\"\nargs = [\"😀é\", nothing]"):     "3:15-22 severity 1: Unknown variable",
		jobWith("command = \"rm\"\nargs = [\"/tmp/*.log\"]"):        "3:7-21 severity 1: Unintended effect: Args are not read by a shell",
		jobWith(`command = "dump-%H"`):                              "1:2-10 severity 2: rota does not replace the %H",
		"variable \"v\" {}\n" + jobWith(`command = var.v`):          "0:0-12 severity 4: Missing value",
		`task_template "only" {}`:                                   "severity 4: No jobs",
		"\uFEFF" + jobWith("command = \"true\"\n  timeout = \"x\""): "3:12-15 severity 1",
	} {
		expect(t, e.change("j.hcl", text), want)
	}
	expect(t, e.notify("didClose", object{"textDocument": object{"uri": e.uri("j.hcl")}}), "")
}

func TestDeclarationsOfOtherFiles(t *testing.T) {
	const template = "job \"broken\" {}\n\ntask_template \"base\" {\n  command = local.program\n  timeout = %q\n}\n"
	e := startEditor(t, map[string]string{
		"shared/template.hcl": fmt.Sprintf(template, "1h"),
		"team/locals.hcl":     `locals { program = "true" }`,
		"other/locals.hcl":    `locals { program = 1 }`,
		"team/packer.hcl":     `variable "region" { sensitive = true }`,
	})
	expect(t, e.open("team/j.hcl", jobWith(`use = "base"`)), "")
	expect(t, e.ask("completion", "team/j.hcl", 2, 8), `"newText":"base"`)
	e.write("shared/template.hcl", fmt.Sprintf(template, "one hour"))
	expect(t, e.notify("didSave", object{"textDocument": object{"uri": e.uri("shared/template.hcl")}}), "template.hcl:5: Invalid duration")
	expect(t, e.change("team/j.hcl", "locals { program = \"own\" }\n"+jobWith(`command = local.program`)), "")
}

func TestCompletionHoverAndFormatting(t *testing.T) {
	e := startEditor(t, nil)
	e.open("j.hcl", jobWith(`args = ["😀", run.ti]`))
	expect(t, e.ask("completion", "j.hcl", 2, 20), `{"range":{"start":{"line":2,"character":14},"end":{"line":2,"character":20}},"newText":"run.time"}`)
	expect(t, e.ask("hover", "j.hcl", 2, 1), "job.task.args")
	expect(t, e.ask("hover", "j.hcl", 99, 99), "null")
	expect(t, e.ask("formatting", "j.hcl", 0, 0), `\n    args = [`)
	e.change("j.hcl", jobWith(`args = [`))
	expect(t, e.ask("formatting", "j.hcl", 0, 0), "[]")
}

func TestBadInputDoesNotEndTheServer(t *testing.T) {
	e := startEditor(t, nil)
	whole := jobWith("command = <<-E\n${upper(\"é\")} %{ if true }\nE\nretry { attempts = 1 }")
	texts := []string{"\x00\x01\xff\r\x7fELF", strings.Repeat("[", 100_000), strings.Repeat("a {\n", 100_000), strings.Repeat(" ", 5<<20), `{"jobs": [`}
	for end := range len(whole) - 2 {
		texts = append(texts, whole[:end])
	}
	for _, text := range texts {
		if got := e.open("j.hcl", text); got == "" || strings.Contains(got, "cannot check") {
			t.Errorf("%.40q has the diagnostics %q", text, got)
		}
		for _, method := range []string{"completion", "hover", "formatting"} {
			e.ask(method, "j.hcl", strings.Count(text, "\n"), len(text))
		}
	}
	e.refuses("no/such/method", nil, jsonrpc2.CodeMethodNotFound)
	e.refuses("textDocument/hover", []int{1}, jsonrpc2.CodeInvalidParams)
	e.refuses("textDocument/completion", object{}, jsonrpc2.CodeInvalidParams)
	e.refuses("initialize", object{}, jsonrpc2.CodeInvalidRequest)
	expect(t, e.open("j.hcl", jobWith(`command = "true"`)), "")
	e.call("shutdown", nil, nil)
	e.refuses("textDocument/hover", object{}, jsonrpc2.CodeInvalidRequest)
}

func (e *editor) refuses(method string, params any, code int64) {
	e.t.Helper()
	err := e.conn.Call(e.t.Context(), method, params, nil)
	if refusal, ok := errors.AsType[*jsonrpc2.Error](err); !ok || refusal.Code != code {
		e.t.Errorf("%s: got %v, want the code %d", method, err, code)
	}
}

func TestWorkspaceFolders(t *testing.T) {
	e := connectEditor(t, map[string]string{"a/shared/l.hcl": `locals { program = "true" }`, "b/shared/l.hcl": `locals { other = "true" }`})
	e.refuses("textDocument/hover", object{}, codeNotInitialized)
	e.call("initialize", object{"workspaceFolders": []object{{"uri": e.uri("b")}, {"uri": e.uri("a")}}}, nil)
	expect(t, e.open("b/team/j.hcl", jobWith(`command = local.other`)), "")
	expect(t, e.open("a/team/j.hcl", jobWith(`command = local.program`)), "")
	expect(t, e.change("a/team/j.hcl", jobWith(`command = local.other`)), "severity 1")
}

func TestAMissingValueCausesNoWarning(t *testing.T) {
	const text = `variable "host" {}
job "a" {
  env = merge({ PGHOST = var.host }, { DIR = "/srv" })
  task "main" {
    driver  = "shell"
    command = "ls \"$DIR\""
  }
}`
	if got := startEditor(t, nil).open("j.hcl", text); strings.Contains(got, "severity 2") || !strings.Contains(got, "Missing value") {
		t.Error(got)
	}
}

func TestExit(t *testing.T) {
	for shutdown, want := range map[bool]error{true: nil, false: ErrNoShutdown} {
		e := startEditor(t, nil)
		if shutdown {
			e.call("shutdown", nil, nil)
		}
		if err := e.conn.Notify(t.Context(), "exit", nil); err != nil {
			t.Fatal(err)
		}
		if err := <-e.ended; !errors.Is(err, want) {
			t.Errorf("with shutdown = %t: %v", shutdown, err)
		}
	}
}

// BenchmarkEditing measures the time from a change to its diagnostics, and that of a completion in the last task.
func BenchmarkEditing(b *testing.B) {
	for _, lines := range []int{1000, 10_000} {
		var text strings.Builder
		text.WriteString("job \"j\" {\n")
		for i := range lines / 5 {
			fmt.Fprintf(&text, "task \"t%d\" {\ndriver = \"shell\"\ncommand = \"load ${run.time} | gzip > a\"\ndepends_on = [\"t%d\"]\n}\n", i+1, i)
		}
		text.WriteString("task \"t0\" { command = \"true\" }\n}\n")
		e := startEditor(b, nil)
		e.open("j.hcl", text.String())
		b.Run(fmt.Sprint("diagnostics/", lines), func(b *testing.B) {
			for b.Loop() {
				e.change("j.hcl", text.String())
			}
		})
		b.Run(fmt.Sprint("completion/", lines), func(b *testing.B) {
			for b.Loop() {
				e.ask("completion", "j.hcl", lines-1, len("depends_on = ["))
			}
		})
	}
}
