package jobfile

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

var (
	commitHash       = lazyregexp.New(`^([0-9a-f]{7,64})(-dirty)?$`)
	literalNamespace = lazyregexp.New(`(?m)^\s*namespace\s*=\s*"([^"$]*)"`)
)

// NamesNamespace reports whether the text of a job names its namespace, instead of taking it from a flag or a variable.
func NamesNamespace(text string) bool { return literalNamespace().MatchString(text) }

// Repository is a Git working tree that contains job files. It caches what git reports, and is not safe for concurrent use.
type Repository struct {
	root string
	// loaded holds the paths, within the tree, of the job files that were read.
	loaded map[string]bool
	// others maps the name of a job to the tracked files that declare it and were not read. It is filled on first use.
	others map[string][]string
	// declared holds the jobs of each commit that was searched.
	declared map[string]map[model.JobKey]bool
	// results holds the output of each search.
	results map[string]string
}

// Repositories returns the working tree of each job, in the order of the jobs. The entry is nil for a job that is in no working tree.
func (f *File) Repositories() []*Repository {
	byRoot, byFile := map[string]*Repository{}, map[string]*Repository{}
	for _, source := range f.read {
		root, path := repositoryOf(source.File())
		if root == "" {
			continue
		}
		if byRoot[root] == nil {
			byRoot[root] = &Repository{root: root, loaded: map[string]bool{}, declared: map[string]map[model.JobKey]bool{}, results: map[string]string{}}
		}
		byRoot[root].loaded[path], byFile[source.File()] = true, byRoot[root]
	}
	repos := make([]*Repository, len(f.Jobs))
	for i, source := range f.content.Sources {
		repos[i] = byFile[fileOf(source)]
	}
	return repos
}

// Origin says whether a job of the cluster was applied from a repository.
type Origin int

// Results of [Repository.OriginOf].
const (
	// Unknown means that there is no evidence either way.
	Unknown Origin = iota
	// Here means that the job came from the repository, and that no other file or branch is known to own it.
	Here
	// Elsewhere means that the job came from another repository, or that another file or branch owns it.
	Elsewhere
	// Truncated means that the clone is shallow, and lacks the history that would decide.
	Truncated
)

// OriginOf reports where a job that is not in the loaded files came from. recorded is the commit in its history. named
// is false if its text leaves the namespace to a flag or a variable.
func (r *Repository) OriginOf(ctx context.Context, job model.JobKey, recorded string, named bool) (Origin, error) {
	ctx, cancel := context.WithTimeout(ctx, gitTimeout)
	defer cancel()
	declared, err := r.declaresElsewhere(ctx, job)
	if err != nil || declared {
		return Elsewhere, err
	}
	origin, commit, err := r.findCommit(ctx, job, recorded)
	if err != nil || origin != Here {
		return origin, err
	}
	if !named {
		job.Namespace = ""
	}
	owned, err := r.belongsToAnotherBranch(ctx, job, commit)
	if owned {
		return Elsewhere, err
	}
	return Here, err
}

// findCommit reports whether a job was applied from any branch of the repository, and returns the full hash of its commit, if it has one.
func (r *Repository) findCommit(ctx context.Context, job model.JobKey, recorded string) (_ Origin, commit string, _ error) {
	hash := commitHash().FindStringSubmatch(recorded)
	if hash == nil {
		origin, err := r.originOfExport(ctx, job)
		return origin, "", err
	}
	commit, err := r.search(ctx, "rev-parse", "--quiet", "--verify", hash[1]+"^{commit}")
	if err != nil || commit != "" {
		return Here, commit, err
	}
	shallow, err := r.search(ctx, "rev-parse", "--is-shallow-repository")
	if shallow == "true" {
		return Truncated, "", err
	}
	return Elsewhere, "", err
}

// originOfExport decides about a job without a commit, such as one that was exported and has not changed since. It came
// from here if a file once had both its name and its namespace.
func (r *Repository) originOfExport(ctx context.Context, job model.JobKey) (Origin, error) {
	namespace := `^[[:space:]]*namespace *= *"` + regexp.QuoteMeta(job.Namespace) + `"`
	commits, err := r.search(ctx, "log", "--max-count=200", "--format=%H", "-G", namespace, "--", "*.hcl")
	if commits == "" {
		return Unknown, err
	}
	grep := []string{"grep", "-lE", "--all-match", "-e", namespace, "-e", `^[[:space:]]*job +"` + regexp.QuoteMeta(job.Name) + `"`}
	files, err := r.search(ctx, slices.Concat(grep, strings.Fields(commits), []string{"--", "*.hcl"})...)
	if files == "" {
		return Unknown, err
	}
	return Here, nil
}

// declaresElsewhere reports whether a tracked file that was not loaded may declare a job. Teams that share a repository
// apply their directories separately.
func (r *Repository) declaresElsewhere(ctx context.Context, job model.JobKey) (bool, error) {
	if r.others == nil {
		matches, err := r.search(ctx, "grep", "-zoE", "--no-color", "--no-line-number", "--no-column", `^[[:space:]]*job +"[^"]*`, "--", "*.hcl")
		if err != nil {
			return false, err
		}
		r.others = map[string][]string{}
		for match := range strings.SplitSeq(matches, "\n") {
			path, header, _ := strings.Cut(match, "\x00")
			if _, name, ok := strings.Cut(header, `"`); ok && !r.loaded[path] {
				r.others[name] = append(r.others[name], path)
			}
		}
	}
	for _, path := range r.others[job.Name] {
		text, err := os.ReadFile(filepath.Join(r.root, path)) //nolint:gosec // a tracked file of the user's repository
		named := literalNamespace().FindAllStringSubmatch(string(text), -1)
		if err != nil || named == nil || slices.ContainsFunc(named, func(match []string) bool { return match[1] == job.Namespace }) {
			return true, err
		}
	}
	return false, nil
}

// search runs a command of git that exits with 1 if it finds nothing.
func (r *Repository) search(ctx context.Context, args ...string) (string, error) {
	key := strings.Join(args, "\x00")
	if out, ok := r.results[key]; ok {
		return out, nil
	}
	out, err := git(ctx, r.root, args...)
	if exit, ok := errors.AsType[*exec.ExitError](err); err == nil || ok && exit.ExitCode() == 1 {
		r.results[key] = out
		return out, nil
	}
	return "", err
}
