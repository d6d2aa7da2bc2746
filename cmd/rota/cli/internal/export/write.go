package export

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// packedBytes is the size up to which a file is filled when objects have to share files.
const packedBytes = jobspec.MaxFileBytes / 4

// maxBaseBytes leaves room for the suffixes of a name within the 255 bytes that file systems allow.
const maxBaseBytes = 240

// Write writes the items into a directory, and returns the names of the files. The directory must not exist, or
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
		name := freePath(item.name, taken)
		if err := create(root, name, Join([]Item{item})); err != nil {
			return nil, nil, fmt.Errorf("the export in %s is incomplete: write %s: %w", dir, item.Title, err)
		}
		if files = append(files, name); item.IsJSON {
			warnings = append(warnings, fmt.Sprintf("%s contains JSON, because HCL cannot express %s exactly", name, item.Title))
		}
	}
	return files, warnings, nil
}

// Join returns the items as one file. If that exceeds the limit of a file, it consists of parts that are read one by one.
func Join(items []Item) string {
	texts := make([]string, len(items))
	for i := range items {
		texts[i] = items[i].Text
	}
	if whole := strings.Join(texts, "\n"); len(whole) <= jobspec.MaxFileBytes {
		return whole
	}
	var parts strings.Builder
	for _, part := range pack(items) {
		parts.WriteString(jobspec.PartMark + strings.TrimSuffix(part.Text, "\n") + "\n")
	}
	return parts.String()
}

// freePath returns the path of a job file that differs from all earlier ones in more than letter case, which the file
// systems of macOS and Windows ignore.
func freePath(base string, taken map[string]bool) string {
	base = model.ClipWhole(base, maxBaseBytes)
	name := base + ".hcl"
	for n := 2; taken[strings.ToLower(name)]; n++ {
		name = fmt.Sprintf("%s+%d.hcl", base, n)
	}
	taken[strings.ToLower(name)] = true
	return name
}

func create(root *os.Root, name, text string) error {
	f, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Close())
}

// pack joins the items into few files, because one command reads at most jobspec.MaxFiles.
func pack(items []Item) (packed []Item) {
	for len(items) > 0 {
		first, texts, size := items[0], []string{}, 0
		for _, item := range items {
			size += len(item.Text)
			if len(texts) > 0 && (first.IsJSON || item.IsJSON || size > packedBytes) {
				break
			}
			texts = append(texts, item.Text)
		}
		if len(texts) > 1 {
			first.name, first.Text = fmt.Sprintf("_part-%03d", len(packed)+1), strings.Join(texts, "\n")
		}
		packed, items = append(packed, first), items[len(texts):]
	}
	return packed
}
