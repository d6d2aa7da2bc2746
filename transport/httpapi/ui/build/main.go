// Command build bundles the sources of the web UI into the files that package ui embeds. Run it in transport/httpapi/ui
// after "npm ci"; "make ui" does both.
//
// The build is reproducible: the same sources and package-lock.json give the same bytes, in any directory and at any
// time. Warnings from esbuild are treated as errors, and nothing is written if the sources have an error.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/rota-scheduler/rota/transport/httpapi"
)

func main() {
	out := flag.String("out", "dist", "the `folder` to write to")
	openAPI := flag.Bool("openapi", false, "print the OpenAPI description instead; the page's types are made of it")
	if flag.Parse(); flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	var err error
	if *openAPI {
		err = printOpenAPI()
	} else {
		err = build(".", *out)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "Error:", err)
		os.Exit(1)
	}
}

func printOpenAPI() error {
	text, err := httpapi.OpenAPI("")
	if err == nil {
		_, err = os.Stdout.Write(text)
	}
	return err
}

// build bundles the sources of root into out, and removes the assets of earlier builds.
func build(root, out string) error {
	b, err := newBundle(root)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(out, assets), 0o755); err != nil {
		return err
	}
	for name, body := range b.files {
		path := filepath.Join(out, name)
		if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, body) {
			continue
		}
		if err := os.WriteFile(path, body, 0o644); err != nil {
			return err
		}
	}
	return b.removeStale(out)
}

// removeStale looks among the assets alone: out may be a folder that holds other things.
func (b *bundle) removeStale(out string) error {
	entries, err := os.ReadDir(filepath.Join(out, assets))
	if err != nil {
		return err
	}
	for _, entry := range entries {
		name := assets + "/" + entry.Name()
		if _, current := b.files[name]; !current {
			if err := os.Remove(filepath.Join(out, name)); err != nil {
				return err
			}
		}
	}
	return nil
}
