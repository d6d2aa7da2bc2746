package lsp

import (
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	protocol "github.com/tliron/glsp/protocol_3_16"

	"github.com/rota-scheduler/rota/scheduling/language/jobedit"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// maxEntries bounds the files and directories that one search of the workspace visits.
const maxEntries = 20_000

// maxRoots bounds the workspace folders.
const maxRoots = 1000

// A workspace finds the other job files that a document may be applied with: those in its directory, and those below
// the editor's workspace folder that contains it. It reads them as they are saved. It is safe for concurrent use.
type workspace struct {
	mu    sync.Mutex
	roots []string
	// files holds the job files of the directories in searched. previous holds those from before the last invalidation.
	files, previous map[string]*neighbor
	searched        map[string]bool
	bytes           int64
}

// A neighbor is what other documents need to know about a job file.
type neighbor struct {
	path     string
	modified time.Time
	size     int64
	names    jobedit.Names
	// declarations is the file with only its variables, local values and templates, on their original lines. uses holds
	// the texts by which other files refer to them.
	declarations []byte
	uses         []string
}

// changeRoots adds and removes workspace folders.
func (w *workspace) changeRoots(added, removed []protocol.WorkspaceFolder) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, folder := range removed {
		w.roots = slices.DeleteFunc(w.roots, func(root string) bool { return root == pathOf(folder.URI) })
	}
	for _, folder := range added {
		if root := pathOf(folder.URI); root != "" && len(w.roots) < maxRoots && !slices.Contains(w.roots, root) {
			w.roots = append(w.roots, root)
		}
	}
}

// rootOf returns the outermost workspace folder that contains a directory, or "".
func (w *workspace) rootOf(dir string) (found string) {
	for _, root := range w.roots {
		if contains(root, dir) && (found == "" || len(root) < len(found)) {
			found = root
		}
	}
	return found
}

func contains(dir, path string) bool {
	relative, err := filepath.Rel(dir, path)
	return dir != "" && err == nil && filepath.IsLocal(relative)
}

// invalidate makes the next call look for new and changed files.
func (w *workspace) invalidate() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.files != nil {
		w.previous = w.files
	}
	w.files, w.searched, w.bytes = nil, nil, 0
}

// neighbors returns the other job files, nearest first.
func (w *workspace) neighbors(d *document) (found []*neighbor) {
	if d.path == "" {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	dir := filepath.Dir(d.path)
	w.search(dir, false)
	root := w.rootOf(dir)
	if root != "" {
		w.search(root, true)
	}
	distance := map[*neighbor]int{}
	for path, n := range w.files {
		way, _ := filepath.Rel(dir, path)
		distance[n] = strings.Count(way, string(filepath.Separator))
		if path != d.path && (contains(root, path) || distance[n] == 0) {
			found = append(found, n)
		}
	}
	slices.SortFunc(found, func(a, b *neighbor) int { return cmp.Or(distance[a]-distance[b], cmp.Compare(a.path, b.path)) })
	return found
}

// search adds the job files of a directory, within the limits of one command.
func (w *workspace) search(top string, recursive bool) {
	if w.files == nil {
		w.files, w.searched = map[string]*neighbor{}, map[string]bool{}
	}
	if wasRecursive, done := w.searched[top]; done && (wasRecursive || !recursive) {
		return
	}
	w.searched[top] = recursive
	entries := 0
	// The separator makes the walk follow top if it is a symbolic link. What cannot be read is left out.
	_ = filepath.WalkDir(top+string(filepath.Separator), func(path string, entry fs.DirEntry, err error) error {
		entries++
		switch {
		case entries > maxEntries || len(w.files) >= jobspec.MaxFiles || w.bytes > jobspec.MaxTotalBytes:
			return filepath.SkipAll
		case err != nil || entries == 1:
		case entry.IsDir() && (!recursive || strings.HasPrefix(entry.Name(), ".") || entry.Name() == "node_modules"):
			return filepath.SkipDir
		case strings.HasSuffix(path, ".hcl") && !strings.HasPrefix(entry.Name(), ".") && w.files[path] == nil:
			w.add(path)
		}
		return nil
	})
}

func (w *workspace) add(path string) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return
	}
	n := w.previous[path]
	if n == nil || n.size != info.Size() || !n.modified.Equal(info.ModTime()) {
		sources, err := jobspec.ReadFiles([]string{path}, nil)
		if err != nil {
			return
		}
		n = &neighbor{path: path, modified: info.ModTime(), size: info.Size(), names: jobedit.Declared(string(sources[0].Bytes))}
		n.readDeclarations(sources[0])
	}
	w.files[path], w.bytes = n, w.bytes+n.size
}

func (n *neighbor) readDeclarations(src jobspec.Source) {
	if len(n.names["variable"])+len(n.names["locals"])+len(n.names["task_template"]) == 0 {
		return
	}
	line := 1
	for _, block := range bodyOf(src).Blocks {
		uses := usesOf(block)
		if len(uses) == 0 {
			continue
		}
		at := block.Range()
		n.declarations = append(append(n.declarations, bytes.Repeat([]byte("\n"), at.Start.Line-line)...), at.SliceBytes(src.Bytes)...)
		n.uses, line = append(n.uses, uses...), at.End.Line
	}
}

// usesOf returns the texts by which other files refer to what a top-level block declares.
func usesOf(block *hclsyntax.Block) (uses []string) {
	switch {
	case block.Type == "locals":
		for name := range block.Body.Attributes {
			uses = append(uses, "local."+name)
		}
	case block.Type == "variable" && len(block.Labels) == 1:
		uses = append(uses, "var."+block.Labels[0])
	case block.Type == "task_template" && len(block.Labels) == 1:
		uses = append(uses, `"`+block.Labels[0]+`"`)
	}
	return uses
}

// namesFor returns the names that other files declare.
func (w *workspace) namesFor(d *document) jobedit.Names {
	all := jobedit.Names{}
	for _, n := range w.neighbors(d) {
		for blockType, names := range n.names {
			all[blockType] = append(all[blockType], names...)
		}
	}
	return all
}

// declarationsFor returns the declarations of the nearest files that have what a document uses and does not declare.
// Other files are left out, because they may belong to another command or another tool.
func (w *workspace) declarationsFor(d *document) (sources []jobspec.Source) {
	rest := slices.DeleteFunc(w.neighbors(d), func(n *neighbor) bool { return len(n.uses) == 0 })
	if len(rest) == 0 {
		return nil
	}
	declared, own := map[string]bool{}, jobedit.Declared(d.text)
	for blockType, form := range map[string]string{"locals": "local.%s", "variable": "var.%s", "task_template": `"%s"`} {
		for _, name := range own[blockType] {
			declared[strings.Replace(form, "%s", name, 1)] = true
		}
	}
	for users := []string{d.text}; len(users) > 0; users = users[1:] {
		rest = slices.DeleteFunc(rest, func(n *neighbor) bool {
			if !slices.ContainsFunc(n.uses, func(use string) bool { return !declared[use] && strings.Contains(users[0], use) }) {
				return false
			}
			for _, use := range n.uses {
				declared[use] = true
			}
			sources, users = append(sources, jobspec.Source{Name: n.path, Bytes: n.declarations}), append(users, string(n.declarations))
			return true
		})
	}
	return sources
}
