package jobfile

import (
	"context"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxBranches is the number of recently changed branches that are searched for the owner of a job.
const maxBranches = 50

// belongsToAnotherBranch reports whether a job is deployed from another branch, as when each environment has a branch.
// job has an empty namespace if its text names none. commit is the one that it was applied from, or "".
//
// It is not enough that another branch declares the job, because every branch that was forked before a move does. That
// branch must also be the default branch, or the branch that introduced the job and from which it was applied.
func (r *Repository) belongsToAnotherBranch(ctx context.Context, job model.JobKey, commit string) (bool, error) {
	tip, err := r.branchTip(ctx)
	if err != nil {
		return false, err
	}
	moving, err := r.declares(ctx, tip, job) // the move is not committed or not merged yet
	if err != nil || moving {
		return false, err
	}
	owned, err := r.defaultBranchDeclares(ctx, job, commit)
	if err != nil || owned || commit == "" {
		return owned, err
	}
	fork, err := r.forkPoint(ctx, tip, commit)
	if err != nil || fork == commit {
		return false, err
	}
	inherited, err := r.declares(ctx, fork, job)
	if err != nil || inherited {
		return false, err
	}
	branches, err := r.branches(ctx, "--contains", commit, "refs/heads", "refs/remotes")
	for _, branch := range branches {
		if owned, err = r.declares(ctx, branch, job); err != nil || owned {
			break
		}
	}
	return owned, err
}

// branchTip returns the newest commit of the branch that is being applied. CI systems check a pull request in a merge commit that
// is on no branch, and whose first parent is the target branch.
func (r *Repository) branchTip(ctx context.Context) (string, error) {
	branches, err := r.branches(ctx, "--contains", "HEAD", "refs/heads", "refs/remotes")
	if err != nil || len(branches) > 0 {
		return "HEAD", err
	}
	merged, err := r.search(ctx, "rev-parse", "--quiet", "--verify", "HEAD^2")
	if merged == "" {
		return "HEAD", err
	}
	return "HEAD^", nil
}

// defaultBranchDeclares reports whether the default branch declares a job, both locally and in the remote "origin", and contains
// the commit that it was applied from. Many CI systems do not record which branch is the default, so it falls back to the usual names.
func (r *Repository) defaultBranchDeclares(ctx context.Context, job model.JobKey, commit string) (bool, error) {
	const remote = "refs/remotes/origin/"
	recorded, err := r.search(ctx, "symbolic-ref", "--quiet", remote+"HEAD")
	if err != nil {
		return false, err
	}
	names := []string{"main", "master"}
	if recorded != "" {
		names = []string{strings.TrimPrefix(recorded, remote)}
	}
	for _, name := range names {
		selection := []string{"refs/heads/" + name, remote + name}
		if commit != "" {
			selection = append([]string{"--contains", commit}, selection...)
		}
		tips, err := r.branches(ctx, selection...)
		for _, tip := range tips {
			declared, err := r.declares(ctx, tip, job)
			if !declared {
				return false, err
			}
		}
		if err != nil || len(tips) > 0 {
			return err == nil, err
		}
	}
	return false, nil
}

// forkPoint returns the newest commit in the first-parent history of tip that commit is based on, or "" if there is none.
// Following only first parents excludes the commits of merged branches.
func (r *Repository) forkPoint(ctx context.Context, tip, commit string) (string, error) {
	later, err := r.search(ctx, "rev-list", "--first-parent", tip, "^"+commit, "--")
	if err != nil {
		return "", err
	}
	if later != "" {
		tip = later[strings.LastIndexByte(later, '\n')+1:] + "^"
	}
	return r.search(ctx, "rev-parse", "--quiet", "--verify", tip)
}

// branches returns the last commits of the branches that the arguments of "git for-each-ref" select, newest first.
func (r *Repository) branches(ctx context.Context, selection ...string) ([]string, error) {
	out, err := r.search(ctx, append([]string{"for-each-ref", "--sort=-committerdate", "--format=%(objectname)"}, selection...)...)
	tips := slices.Compact(strings.Fields(out))
	return tips[:min(len(tips), maxBranches)], err
}

// declares reports whether a file of a commit declares a job. It searches the text, because the values of variables are unknown.
func (r *Repository) declares(ctx context.Context, commit string, job model.JobKey) (bool, error) {
	if commit == "" {
		return false, nil
	}
	if r.declared[commit] == nil {
		matches, err := r.search(ctx, "grep", "-zoE", "--no-color", "--no-line-number", "--no-column",
			`^[[:space:]]*(job +"[^"]*|namespace *= *"[^"$]*")|^}`, commit, "--", "*.hcl")
		if err != nil {
			return false, err
		}
		r.declared[commit] = declaredJobs(matches)
	}
	return r.declared[commit][job], nil
}

// declaredJobs returns the jobs in the output of a search for headers of jobs, namespace attributes and ends of top-level blocks.
func declaredJobs(matches string) map[model.JobKey]bool {
	var jobs []model.JobKey
	open := false // the namespace of the last job may still follow
	for match := range strings.SplitSeq(matches, "\n") {
		_, text, _ := strings.Cut(match, "\x00")
		keyword, value, _ := strings.Cut(text, `"`)
		isJob := strings.TrimSpace(keyword) == "job"
		if isJob {
			jobs = append(jobs, model.JobKey{Name: value})
		} else if open {
			jobs[len(jobs)-1].Namespace = strings.TrimSuffix(value, `"`)
		}
		open = isJob
	}
	set := map[model.JobKey]bool{}
	for _, job := range jobs {
		set[job] = true
	}
	return set
}
