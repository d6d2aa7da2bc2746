package main

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"golang.org/x/mod/module"
)

// upwardLink matches the target of a Markdown link that begins in a parent directory.
var upwardLink = regexp.MustCompile(`\]\(\.\./[^)\s]*`)

// sourceURL returns the URL under which the files of a version can be read. It names the version's tag,
// or its commit if it has no tag.
func sourceURL(version string) string {
	revision := strings.TrimSuffix(version, "+dirty")
	commit, err := module.PseudoVersionRev(revision)
	if err == nil {
		revision = commit
	}
	return "https://github.com/rota-scheduler/rota/blob/" + revision + "/"
}

// copyManual copies the directory docs to target. Links to files outside docs, which no package has,
// become links to that version on the repository's website.
func copyManual(docs, target, version string) error {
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
		return os.WriteFile(file, []byte(rewriteLinks(page, string(text), version)), 0o644)
	})
}

// rewriteLinks replaces the links that leave docs. page is the path of the text within docs.
func rewriteLinks(page, text, version string) string {
	return upwardLink.ReplaceAllStringFunc(text, func(link string) string {
		fromDocs := path.Join(path.Dir(page), strings.TrimPrefix(link, "]("))
		if fromRoot, outside := strings.CutPrefix(fromDocs, "../"); outside {
			return "](" + sourceURL(version) + fromRoot
		}
		return link
	})
}
