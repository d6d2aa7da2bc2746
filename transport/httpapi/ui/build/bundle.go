package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"text/template"

	esbuild "github.com/evanw/esbuild/pkg/api"
)

// Names in the bundle, which is served below prefix.
const (
	prefix   = "/ui/"
	assets   = "assets"
	shell    = "index.html"
	licenses = "licenses.txt"
)

// bundle is the built page.
type bundle struct {
	// root is the absolute path of the folder with src and node_modules.
	root string
	// files are by their path below prefix.
	files map[string][]byte
	// outputs describe the assets, by the same paths.
	outputs map[string]output
	// firstLoad names the files that every visit needs.
	firstLoad []string
}

// output is the entry of a file in esbuild's metafile.
type output struct {
	EntryPoint string
	CSSBundle  string
	Imports    []struct{ Path, Kind string }
	Inputs     map[string]struct{ BytesInOutput int }
}

// shellData is what src/index.html may use: URLs.
type shellData struct {
	Script, Style, Icon string
	// Preloads are the chunks that the script imports statically.
	Preloads []string
}

func newBundle(root string) (*bundle, error) {
	root, err := filepath.Abs(root)
	if err != nil {
		return nil, err
	}
	b := &bundle{root: root, files: map[string][]byte{}, outputs: map[string]output{}}
	icon, err := b.add("src/icon.svg", func(o *esbuild.BuildOptions) { o.Loader[".svg"] = esbuild.LoaderCopy })
	if err != nil {
		return nil, err
	}
	worker, err := b.add("src/live/worker.ts", func(o *esbuild.BuildOptions) { o.Format = esbuild.FormatIIFE })
	if err != nil {
		return nil, err
	}
	chinese, err := readTranslations(root)
	if err != nil {
		return nil, err
	}
	kinds, err := receiverKinds()
	if err != nil {
		return nil, err
	}
	script, err := b.add("src/main.tsx", func(o *esbuild.BuildOptions) {
		o.Plugins = []esbuild.Plugin{chinese.plugin(root)}
		o.Splitting, o.Define = true, map[string]string{"WORKER_URL": strconv.Quote("./" + path.Base(worker)), "RECEIVER_KINDS": kinds}
	})
	if err != nil {
		return nil, err
	}
	style := b.outputs[script].CSSBundle
	if style == "" {
		return nil, errors.New("src/main.tsx imports no CSS file, and the shell needs one")
	}
	b.dropStylesBut(style)
	chunks := b.staticImports(script, nil)
	b.firstLoad = append([]string{shell, style, script, worker, icon}, chunks...)
	data := shellData{Script: prefix + script, Style: prefix + style, Icon: prefix + icon}
	for _, chunk := range chunks {
		data.Preloads = append(data.Preloads, prefix+chunk)
	}
	return b, errors.Join(b.addShell(data), b.addLicenses())
}

// options are common to all entries. They write nothing.
func options(root string, entries ...string) esbuild.BuildOptions {
	return esbuild.BuildOptions{
		AbsWorkingDir: root, EntryPoints: entries, Bundle: true, Metafile: true,
		PreserveSymlinks: true, // the paths of inputs are part of the hashes

		Format: esbuild.FormatESModule, Target: esbuild.ES2022, Charset: esbuild.CharsetUTF8,
		JSX: esbuild.JSXAutomatic, JSXImportSource: "preact",
		Loader: map[string]esbuild.Loader{".svg": esbuild.LoaderFile},

		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true,
		LegalComments: esbuild.LegalCommentsNone, // licenses.txt has the whole texts

		// Without PublicPath the assets refer to each other by relative addresses, and work under any path prefix.
		Outdir:     assets,
		EntryNames: "[name]-[hash]", ChunkNames: "[name]-[hash]", AssetNames: "[name]-[hash]",
	}
}

// run runs esbuild, and returns its errors and warnings as one error.
func run(o esbuild.BuildOptions) (esbuild.BuildResult, error) {
	result := esbuild.Build(o)
	messages := slices.Concat(
		esbuild.FormatMessages(result.Errors, esbuild.FormatMessagesOptions{Kind: esbuild.ErrorMessage}),
		esbuild.FormatMessages(result.Warnings, esbuild.FormatMessagesOptions{Kind: esbuild.WarningMessage}))
	if len(messages) > 0 {
		return result, fmt.Errorf("bundling in %s:\n%s", o.AbsWorkingDir, strings.TrimSpace(strings.Join(messages, "")))
	}
	return result, nil
}

// add bundles an entry, and returns the name of the asset that stands for it.
func (b *bundle) add(entry string, adjust func(*esbuild.BuildOptions)) (string, error) {
	o := options(b.root, entry)
	adjust(&o)
	result, err := run(o)
	if err != nil {
		return "", err
	}
	for _, file := range result.OutputFiles {
		b.files[path.Join(assets, filepath.Base(file.Path))] = file.Contents
	}
	var meta struct{ Outputs map[string]output }
	if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
		return "", fmt.Errorf("reading the metafile of %s: %w", entry, err)
	}
	var asset string
	for name, out := range meta.Outputs {
		if b.outputs[name] = out; out.EntryPoint == entry || len(meta.Outputs) == 1 {
			asset = name
		}
	}
	return asset, nil
}

// dropStylesBut drops the style sheets of lazy chunks. Nothing would load them, and the main one has their rules.
func (b *bundle) dropStylesBut(main string) {
	for name := range b.files {
		if path.Ext(name) == ".css" && name != main {
			delete(b.files, name)
		}
	}
}

// staticImports appends the chunks without which a script does not run.
func (b *bundle) staticImports(script string, chunks []string) []string {
	for _, i := range b.outputs[script].Imports {
		if i.Kind == "import-statement" && !slices.Contains(chunks, i.Path) {
			chunks = b.staticImports(i.Path, append(chunks, i.Path))
		}
	}
	return chunks
}

func (b *bundle) addShell(data shellData) error {
	page, err := template.ParseFiles(filepath.Join(b.root, "src", shell))
	if err != nil {
		return err
	}
	var text bytes.Buffer
	err = page.Execute(&text, data)
	b.files[shell] = text.Bytes()
	return err
}
