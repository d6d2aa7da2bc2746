package main

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

// sourceURL is where the files of the repository can be read.
const sourceURL = "https://github.com/rota-scheduler/rota/blob/HEAD/"

// upwardLink matches the target of a Markdown link that begins in a parent directory.
var upwardLink = regexp.MustCompile(`\]\(\.\./[^)\s]*`)

// copyManual copies the directory docs to target. Links to files outside docs, which no package has,
// become links to the repository's website.
func copyManual(docs, target string) error {
	if err := os.CopyFS(target, os.DirFS(docs)); err != nil {
		return err
	}
	return fs.WalkDir(os.DirFS(target), ".", func(page string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(page) != ".md" {
			return err
		}
		file := filepath.Join(target, page)
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		return os.WriteFile(file, []byte(rewriteLinks(page, string(text))), 0o644)
	})
}

// rewriteLinks replaces the links that leave docs. page is the path of the text within docs.
func rewriteLinks(page, text string) string {
	return upwardLink.ReplaceAllStringFunc(text, func(link string) string {
		fromDocs := path.Join(path.Dir(page), strings.TrimPrefix(link, "]("))
		if fromRoot, outside := strings.CutPrefix(fromDocs, "../"); outside {
			return "](" + sourceURL + fromRoot
		}
		return link
	})
}
