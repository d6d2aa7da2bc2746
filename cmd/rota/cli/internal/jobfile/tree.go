package jobfile

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// maxDirectories bounds the directories that one command searches for job files.
const maxDirectories = 100_000

// AddRecursiveFlag adds --recursive to a command whose arguments are job files. With the flag, the command's RunE
// receives the job files of each directory and of its subdirectories in place of the directory.
func AddRecursiveFlag(cmd *cobra.Command) {
	recursive := cmd.Flags().Bool("recursive", false, "also read the *.hcl files in subdirectories, except hidden ones")
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if !*recursive {
			return run(cmd, args)
		}
		files, err := Await(cmd.Context(), func() ([]string, error) { return expandTrees(args) })
		if err != nil {
			return err
		}
		return run(cmd, files)
	}
}

// expandTrees replaces each directory by the job files in and below it.
func expandTrees(paths []string) ([]string, error) {
	w := &walker{seen: map[string]bool{}}
	for _, path := range paths {
		if !isDirectory(path) {
			w.files = append(w.files, path)
			continue
		}
		found, searched := len(w.files), len(w.seen)
		if err := w.walk(path); err != nil {
			return nil, err
		}
		if len(w.files) == found && len(w.seen) > searched {
			return nil, fmt.Errorf("%w in the directory %s or below it: no file is named *.hcl", jobspec.ErrNoFiles, path)
		}
	}
	return w.files, nil
}

func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return path != "-" && err == nil && info.IsDir()
}

// walker collects job files. It follows symbolic links, and enters each directory once.
type walker struct {
	seen  map[string]bool
	files []string
}

func (w *walker) walk(dir string) error {
	resolved, err := filepath.EvalSymlinks(dir)
	if err == nil {
		resolved, err = filepath.Abs(resolved)
	}
	if err != nil || w.seen[resolved] {
		return err
	}
	if w.seen[resolved] = true; len(w.seen) > maxDirectories {
		return fmt.Errorf("more than %d directories were searched for job files, the last being %s: name smaller directories", maxDirectories, dir)
	}
	entries, err := os.ReadDir(dir) // sorted by name
	if err != nil {
		return fmt.Errorf("directory of job files: %w", err)
	}
	for _, e := range entries {
		switch path := filepath.Join(dir, e.Name()); {
		case strings.HasPrefix(e.Name(), "."):
		case e.IsDir() || e.Type()&fs.ModeSymlink != 0 && isDirectory(path):
			if err := w.walk(path); err != nil {
				return err
			}
		case strings.HasSuffix(path, ".hcl"):
			w.files = append(w.files, path)
		}
	}
	return nil
}

// DefinedBelow returns those of some jobs that are defined in subdirectories of the directories that the file was
// loaded from, each with the name of its file. It returns an error if a file there may define jobs whose names cannot
// be determined.
func (f *File) DefinedBelow(ctx context.Context, jobs []model.JobKey) (map[model.JobKey]string, error) {
	unread, err := Await(ctx, f.unreadSources)
	if err != nil || len(unread) == 0 {
		return nil, err
	}
	defined, ok := f.jobsOf(slices.Concat(f.read, unread))
	if !ok { // the subdirectories are not meant to be applied together with their parent
		if defined, err = f.jobsByDirectory(unread); err != nil {
			return nil, err
		}
	}
	found := map[model.JobKey]string{}
	for _, key := range jobs {
		if file, ok := defined[key]; ok {
			found[key] = file
		}
	}
	return found, nil
}

// unreadSources reads the job files in and below the directories of the file that were not loaded.
func (f *File) unreadSources() ([]jobspec.Source, error) {
	w := &walker{seen: map[string]bool{}}
	for _, path := range f.paths {
		if !isDirectory(path) {
			continue
		}
		if err := w.walk(path); err != nil {
			return nil, err
		}
	}
	loaded := map[string]bool{}
	for _, source := range f.read {
		loaded[filepath.Clean(source.File())] = true
	}
	unread := slices.DeleteFunc(w.files, func(path string) bool { return loaded[path] })
	if len(unread) == 0 {
		return nil, nil
	}
	return jobspec.ReadParts(unread, nil)
}

// jobsOf returns the jobs that some sources define, each with its file; false if the sources have errors.
func (f *File) jobsOf(sources []jobspec.Source) (map[model.JobKey]string, bool) {
	options := f.options
	options.IsStored = jobspec.AssumeStored
	content, diags := jobspec.Decode(sources, options)
	defined := make(map[model.JobKey]string, len(content.Jobs))
	for i := range content.Jobs {
		defined[content.Jobs[i].Key()] = content.Sources[i].File
	}
	return defined, !diags.HasErrors()
}

// jobsByDirectory is jobsOf for each directory by itself. Of a directory with errors it takes the labels of the job
// blocks, as jobs of the command's namespace.
func (f *File) jobsByDirectory(sources []jobspec.Source) (map[model.JobKey]string, error) {
	byDirectory := map[string][]jobspec.Source{}
	for _, source := range sources {
		byDirectory[filepath.Dir(source.Name)] = append(byDirectory[filepath.Dir(source.Name)], source)
	}
	all := map[model.JobKey]string{}
	for _, dir := range slices.Sorted(maps.Keys(byDirectory)) {
		if defined, ok := f.jobsOf(byDirectory[dir]); ok {
			maps.Copy(all, defined)
			continue
		}
		for _, source := range byDirectory[dir] {
			names, ok := jobLabels(source)
			if !ok {
				return nil, Bad(fmt.Errorf("%s may define jobs, but it cannot be evaluated: \"rota validate %s\" shows why", source.Name, dir))
			}
			for _, name := range names {
				all[model.JobKey{Namespace: cmp.Or(f.options.Namespace, model.DefaultNamespace), Name: name}] = source.Name
			}
		}
	}
	return all, nil
}

// jobLabels returns the names in the job blocks of a source; false if it has a syntax error or generates jobs.
func jobLabels(source jobspec.Source) (names []string, ok bool) {
	file, diags := jobspec.Parse(source)
	if diags.HasErrors() {
		return nil, false
	}
	body, ok := file.Body.(*hclsyntax.Body)
	if !ok {
		return nil, false
	}
	for _, block := range body.Blocks {
		switch {
		case block.Type == "dynamic" && slices.Contains(block.Labels, "job"):
			return nil, false
		case block.Type == "job":
			names = append(names, block.Labels...)
		}
	}
	return names, true
}

// DeclaringBelow returns the name of a file in a subdirectory that was not loaded and that may declare a receiver, a
// calendar, an executor app, a pool or defaults of a namespace. It returns "" if there is none.
func (f *File) DeclaringBelow(ctx context.Context) (string, error) {
	unread, err := Await(ctx, f.unreadSources)
	declares := func(block *hclsyntax.Block) bool {
		kind := block.Type
		if kind == "dynamic" && len(block.Labels) > 0 {
			kind = block.Labels[0]
		}
		return slices.Contains([]string{"receiver", "heartbeat", "calendar", "executor_app", "pool", "namespace"}, kind)
	}
	for _, source := range unread {
		file, diags := jobspec.Parse(source)
		if diags.HasErrors() {
			return source.Name, nil
		}
		if body, ok := file.Body.(*hclsyntax.Body); !ok || slices.ContainsFunc(body.Blocks, declares) {
			return source.Name, nil
		}
	}
	return "", err
}
