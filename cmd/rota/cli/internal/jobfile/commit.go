package jobfile

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// gitTimeout bounds all calls of git for one command.
const gitTimeout = 10 * time.Second

// SetCommit records the same commit for every job.
func (f *File) SetCommit(commit string) {
	for i := range f.content.Sources {
		f.content.Sources[i].Commit = commit
	}
}

// FindCommits records, for each job whose file Git tracks, the commit that is checked out. The commit gets the suffix
// "-dirty" if tracked files in or below the directories of the job files have uncommitted changes. If git fails in a
// repository, its jobs get no commit and the result has a warning.
func (f *File) FindCommits(ctx context.Context) (warnings []string) {
	ctx, cancel := context.WithTimeout(ctx, gitTimeout)
	defer cancel()
	byRoot, commits := map[string]map[string]string{}, map[string]string{}
	for _, source := range f.read {
		root, path := repositoryOf(source.File())
		if root == "" {
			continue
		}
		if byRoot[root] == nil {
			byRoot[root] = map[string]string{}
		}
		byRoot[root][path] = source.File()
	}
	for root, names := range byRoot {
		if err := commitsIn(ctx, root, names, commits); err != nil {
			warnings = append(warnings, fmt.Sprintf("the history will not show the commit of the files in %s: %v; give it with --commit", root, err))
		}
	}
	for i := range f.content.Sources {
		f.content.Sources[i].Commit = commits[fileOf(f.content.Sources[i])]
	}
	slices.Sort(warnings)
	return warnings
}

// fileOf returns the path of the file that holds a job.
func fileOf(source model.JobSource) string { return jobspec.Source{Name: source.File}.File() }

// repositoryOf returns the top directory of the working tree that contains a file, and the file's path within it. Both
// are empty if there is none.
func repositoryOf(name string) (root, path string) {
	file, err := filepath.Abs(name)
	if err == nil {
		file, err = filepath.EvalSymlinks(file)
	}
	for dir := filepath.Dir(file); err == nil; dir = filepath.Dir(dir) {
		if _, missing := os.Stat(filepath.Join(dir, ".git")); missing == nil {
			path, _ = filepath.Rel(dir, file)  // the file is below dir
			return dir, filepath.ToSlash(path) // as git prints it
		}
		if dir == filepath.Dir(dir) {
			break
		}
	}
	return "", ""
}

// commitsIn adds the commit of each tracked file to commits. names maps paths in the repository to keys of commits.
func commitsIn(ctx context.Context, root string, names, commits map[string]string) error {
	var paths, dirs []string
	for path := range names {
		paths, dirs = append(paths, ":(literal)"+path), append(dirs, ":(literal)"+filepath.Dir(path))
	}
	slices.Sort(dirs)
	tracked, err := git(ctx, root, append([]string{"ls-files", "-z", "--"}, paths...)...)
	if err != nil || tracked == "" {
		return err
	}
	head, err := git(ctx, root, "rev-parse", "--verify", "HEAD")
	if err != nil {
		return err
	}
	changed, err := git(ctx, root, append([]string{"status", "--porcelain", "--untracked-files=no", "--"}, slices.Compact(dirs)...)...)
	if err != nil {
		return err
	}
	if changed != "" {
		head += "-dirty"
	}
	for path := range strings.SplitSeq(tracked, "\x00") {
		if name, ok := names[path]; ok {
			commits[name] = head
		}
	}
	return nil
}

// git runs a command that only reads the repository, and returns its output without the final newline.
func git(ctx context.Context, root string, args ...string) (string, error) {
	options := []string{"-C", root, "--no-optional-locks", "-c", "core.fsmonitor=false"}
	cmd := exec.CommandContext(ctx, "git", append(options, args...)...)
	var stderr strings.Builder
	cmd.Stderr, cmd.WaitDelay = &stderr, time.Second
	out, err := cmd.Output()
	if reason, _, _ := strings.Cut(stderr.String(), "\n"); err != nil && reason != "" {
		return "", fmt.Errorf("git %s: %s", args[0], reason)
	}
	return strings.TrimSuffix(string(out), "\n"), err
}
