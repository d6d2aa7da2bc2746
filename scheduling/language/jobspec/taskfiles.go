package jobspec

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// fileFunction returns the text of a file below the directory of the job file.
const fileFunction = "file"

// MaxIncludedBytes is the maximum size of a file that the function file reads.
const MaxIncludedBytes = 512 << 10

// ReadBelow is an Options.Include that reads from this machine. It takes only regular files within the directory of the
// source, which for standard input is the working directory. Symbolic links must stay within that directory too.
func ReadBelow(source, path string) ([]byte, error) {
	if !filepath.IsLocal(path) {
		return nil, errors.New(`the path must be relative, and must stay below the job file's directory`)
	}
	root, err := os.OpenRoot(filepath.Dir(source))
	if err != nil {
		return nil, err
	}
	defer root.Close() //nolint:errcheck // only read from
	// O_NONBLOCK keeps the open of a named pipe from waiting.
	f, err := root.OpenFile(path, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if failed, ok := errors.AsType[*os.PathError](err); ok {
		return nil, fmt.Errorf("%w (the job file's directory is %q)", failed.Err, root.Name())
	} else if err != nil {
		return nil, err
	}
	defer f.Close() //nolint:errcheck // only read from
	if info, err := f.Stat(); err != nil || !info.Mode().IsRegular() {
		return nil, errors.New("it is not a regular file")
	}
	return io.ReadAll(io.LimitReader(f, MaxIncludedBytes+1))
}

// fileCall prepares a call of the function file.
func (p *preparer) fileCall(n *hclsyntax.FunctionCallExpr) hclsyntax.Expression {
	switch {
	case p.env.include == nil:
		stop(n.NameRange, "File not available", `A server cannot read files for a job. Use "rota apply", which reads them on your machine, or write the text into the job file.`)
	case len(n.Args) != 1 || n.ExpandFinal:
		stop(n.NameRange, "Wrong arguments", `file takes the path of one file, as in file("scripts/load.py").`)
	}
	return p.made(&included{n, p.env, p.known(p.expr(n.Args[0]), "The path of a file must be known when the job is applied.")})
}

// included is a call of the function file.
type included struct {
	hclsyntax.Expression
	env  *env
	path hclsyntax.Expression
}

// readCost is the work that reading a file counts as, besides its size.
const readCost = 1000

func (n *included) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	path, diags := n.path.Value(ctx)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	if path.IsNull() || path.Type() != cty.String {
		stop(n.path.Range(), wrongType, "The path of a file must be a string, but this is %s.", typeName(path))
	}
	n.env.meter.spend(readCost, n.Range())
	text, err := n.env.readText(n.Range().Filename, path.AsString())
	if err != nil {
		stop(n.path.Range(), "Unreadable file", "%q: %s.", path.AsString(), err)
	}
	n.env.lastIncluded = text
	return cty.StringVal(text), nil
}

// readText returns a file as UTF-8 with the line ends of Unix, whatever editor has saved it.
func (e *env) readText(source, path string) (string, error) {
	content, err := e.include(source, path)
	switch {
	case err != nil:
		return "", err
	case len(content) > MaxIncludedBytes:
		return "", fmt.Errorf("it has more than %d bytes: install large files on the nodes instead", MaxIncludedBytes)
	}
	if content, err = input.Text(content); err != nil {
		return "", fmt.Errorf("a job can include only text files: %w", err)
	}
	if strings.ContainsRune(string(content), 0) {
		return "", errors.New("a job can include only text files, and this file contains a zero byte")
	}
	return strings.ReplaceAll(string(content), "\r\n", "\n"), nil
}

// decodeFile reads a file block of a job or a task.
func (f *fields) decodeFile(block *hcl.Block) model.File {
	inner := f.child(block)
	content, given := inner.givenText("content")
	if !given {
		if inner.ok() {
			inner.errorf("content", invalidValue, `A file needs its content, as in content = file("scripts/load.py").`)
		}
	} else if call, ok := inner.attrs["content"].Expr.(*hclsyntax.FunctionCallExpr); ok && call.Name == fileFunction {
		content = f.env.lastIncluded // a string of HCL would have normalized its Unicode
	}
	return model.File{Name: block.Labels[0], Content: content}
}
