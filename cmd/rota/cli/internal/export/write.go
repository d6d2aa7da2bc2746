package export

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// packedBytes is the size up to which a file is filled when objects have to share files.
const packedBytes = jobspec.MaxFileBytes / 4

// Write writes the items below a directory, and returns their paths relative to it. The directory must not exist, or
// contain only hidden entries such as .git. No file is overwritten.
func Write(dir string, items []Item) (files, warnings []string, err error) {
	entries, err := os.ReadDir(dir)
	if at := slices.IndexFunc(entries, func(e fs.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".") }); at >= 0 {
		return nil, nil, fmt.Errorf("the directory %s is not empty (it contains %s): export into a new directory, so that no file is overwritten or left over", dir, entries[at].Name())
	}
	if errors.Is(err, fs.ErrNotExist) {
		err = os.MkdirAll(dir, 0o777)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("open the directory to export into: %w", err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, nil, fmt.Errorf("open the directory to export into: %w", err)
	}
	defer root.Close() //nolint:errcheck // each file is closed, and checked, by itself
	if len(items) > jobspec.MaxFiles {
		items = pack(items)
	}
	files, taken := []string{}, map[string]bool{}
	for _, item := range items {
		name := freePath(path.Join(item.dir, item.name), taken)
		if err := create(root, name, item.Text); err != nil {
			return nil, nil, fmt.Errorf("the export in %s is incomplete: write %s: %w", dir, item.Title, err)
		}
		if files = append(files, name); item.IsJSON {
			warnings = append(warnings, fmt.Sprintf("%s contains JSON, because HCL cannot express %s exactly", name, item.Title))
		}
		if len(item.Text) > jobspec.MaxFileBytes {
			warnings = append(warnings, fmt.Sprintf("%s is too large to be read from a directory: apply it from standard input", name))
		}
	}
	return files, warnings, nil
}

// freePath returns the path of a job file that differs from all earlier ones in more than letter case, which the file
// systems of macOS and Windows ignore.
func freePath(base string, taken map[string]bool) string {
	name := base + ".hcl"
	for n := 2; taken[strings.ToLower(name)]; n++ {
		name = fmt.Sprintf("%s+%d.hcl", base, n)
	}
	taken[strings.ToLower(name)] = true
	return name
}

func create(root *os.Root, name, text string) error {
	if err := root.MkdirAll(path.Dir(name), 0o777); err != nil {
		return err
	}
	f, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Close())
}

// pack joins the items of each directory into few files, because one command reads at most jobspec.MaxFiles.
func pack(items []Item) (packed []Item) {
	parts := map[string]int{}
	for len(items) > 0 {
		first, texts, size := items[0], []string{}, 0
		for _, item := range items {
			if size += len(item.Text); len(texts) > 0 && (first.IsJSON || item.IsJSON || item.dir != first.dir || size > packedBytes) {
				break
			}
			texts = append(texts, item.Text)
		}
		if len(texts) > 1 {
			parts[first.dir]++
			first.name, first.Text = fmt.Sprintf("_part-%03d", parts[first.dir]), strings.Join(texts, "\n")
		}
		packed, items = append(packed, first), items[len(texts):]
	}
	return packed
}
