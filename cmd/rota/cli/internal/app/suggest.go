package app

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// SuggestTimeout bounds the requests that only add a suggestion to an error.
	SuggestTimeout = 2 * time.Second
	// SuggestPage is the number of items that each of these requests reads.
	SuggestPage = 500
)

// withSuggestion runs a command, and suggests a similar name if the command names a job that does not exist.
func (a *App) withSuggestion(cmd *cobra.Command, client *api.Client, args []string, run func() error) error {
	if !strings.Contains(cmd.Use, "["+ArgJob+"]") {
		err := run()
		if api.ErrorCode(err) != api.CodeNotFound && !errors.As(err, new(*NoRunError)) {
			return err
		}
		_, meant := a.misspelledJob(cmd, client, args)
		return didYouMean(err, meant)
	}
	// An optional job is a filter, so an unknown name may give an empty result instead of an error. The name is checked
	// first, because "rota top" returns only after its context has ended.
	name, meant := a.misspelledJob(cmd, client, args)
	err := run()
	if api.ErrorCode(err) == api.CodeNotFound {
		return didYouMean(err, meant)
	}
	if meant != "" {
		fmt.Fprintln(cmd.ErrOrStderr(), render.Clean(fmt.Sprintf("Job %q does not exist. Did you mean %q?", name, meant)))
	}
	return err
}

// suggestionError adds a similar name to the message of an error.
type suggestionError struct {
	error
	meant string
}

func (e suggestionError) Error() string {
	return fmt.Sprintf("%s Did you mean %q?", describe.Sentence(e.error.Error()), e.meant)
}

func (e suggestionError) Unwrap() error { return e.error }

// WithSimilarJob adds a similar name, if there is one, to an error about an unknown job. [App.WithClient] already does
// this for a job that an argument names.
func WithSimilarJob(ctx context.Context, client *api.Client, job model.JobKey, err error) error {
	return didYouMean(err, suggestJob(ctx, client, job))
}

func didYouMean(err error, meant string) error {
	if meant == "" {
		return err
	}
	return suggestionError{err, meant}
}

// misspelledJob returns the first argument that names an unknown job, and the job that was probably meant. Both are
// empty if there is no suggestion.
func (a *App) misspelledJob(cmd *cobra.Command, client *api.Client, args []string) (name, meant string) {
	for i, arg := range args {
		if TakesJob(cmd, i) {
			if meant := suggestJob(cmd.Context(), client, a.JobKey(arg)); meant != "" {
				return arg, meant
			}
		}
	}
	return "", ""
}

// suggestJob returns a job with a similar name in the same namespace, or else a job with the same name in another
// namespace. It returns "" if the job exists or still has a history, if there is no such job, or if a request fails.
// All names are read with the user's credential, so a suggestion reveals nothing that the user cannot list.
func suggestJob(ctx context.Context, client *api.Client, key model.JobKey) string {
	if key.Name = input.Name(key.Name); model.CheckName(key.Name) != nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, SuggestTimeout)
	defer cancel()
	find := func(s api.Selection, limit int) (api.JobList, error) {
		return client.FindJobs(ctx, api.JobFilter{Selection: s}, api.Page{PerPage: limit}, api.Read{})
	}
	if same, err := find(api.Selection{Namespace: key.Namespace, Job: key.Name}, 1); api.ErrorCode(err) != api.CodeNotFound && (err != nil || len(same.Items) > 0) {
		return ""
	}
	if versions, err := client.JobVersions(ctx, key, api.Read{}); err == nil && len(versions.Items) > 0 {
		return "" // the job was deleted, so its name is spelled correctly
	}
	var names []string
	shown := map[string]string{}
	for _, part := range searchTerms(key.Name) {
		list, err := find(api.Selection{Namespace: key.Namespace, Text: part}, SuggestPage)
		for i := range list.Items {
			job := &list.Items[i]
			names, shown[job.Name] = append(names, job.Name), job.Key().String()
		}
		if err != nil || part == "" && list.NextPageToken == "" {
			break
		}
	}
	if nearest := input.Nearest(key.Name, names); nearest != "" {
		return shown[nearest]
	}
	if other, err := find(api.Selection{Namespace: api.AllNamespaces, Job: key.Name}, 1); err == nil && len(other.Items) > 0 && other.Items[0].Name == key.Name {
		return other.Items[0].Namespace + "/" + key.Name
	}
	return ""
}

// searchTerms returns the filters with which to look for names that are similar to a name. The first is empty, which
// suffices for a small namespace. The others are parts of the name, at least one of which a typing error leaves intact.
func searchTerms(name string) []string {
	r := []rune(name)
	half, third := len(r)/2, len(r)/3
	return []string{"", string(r[:half]), string(r[half:]), string(r[:third]), string(r[len(r)-third:])}
}
