package runs

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// defaultSearchRuns is how many runs of a job are searched without --since, and maxSearchRuns the most that --runs
	// accepts.
	defaultSearchRuns = 20
	maxSearchRuns     = 10_000
	// parallelSearches is how many large attempts are searched at a time, and searchAhead how many lines each may find before
	// its turn to print.
	parallelSearches = 4
	searchAhead      = 1024
)

// logSearch is one rota logs --grep.
type logSearch struct {
	*logOptions
	client *api.Client
	out    *bufio.Writer
	notes  io.Writer
	// clean removes control characters for a terminal, and asJSON prints an object for each line.
	clean, asJSON bool
	throttled     app.ThrottleWait

	// matched counts lines, and truncated the attempts that printed more than their output_limit.
	matched, truncated int
	incomplete         bool
}

// attemptSearch is the search of one attempt's output.
type attemptSearch struct {
	attempt
	// prefix names the attempt before each line.
	prefix string
	lines  chan api.LogLine
	// err may be read once lines is closed.
	err error
}

// logMatch is a matching line as -o json prints it.
type logMatch struct {
	model.AttemptRef
	api.LogLine
}

// searchLogs prints the matching lines of a run, or of a job's recent runs.
func searchLogs(a *app.App, cmd *cobra.Command, client *api.Client, o *logOptions, name string) error {
	ctx, cancel := context.WithCancel(cmd.Context())
	defer cancel()
	if cmd.Flags().Changed("since") && !cmd.Flags().Changed("runs") {
		o.runs = maxSearchRuns
	}
	runs, ofJob, err := runsToSearch(ctx, a, client, cmd.ErrOrStderr(), o, name)
	if err != nil {
		return err
	}
	s := &logSearch{logOptions: o, client: client, out: bufio.NewWriter(cmd.OutOrStdout()), notes: cmd.ErrOrStderr(), asJSON: a.JSON()}
	s.clean = !o.raw && render.IsTerminal(cmd.OutOrStdout())
	searches := make(chan *attemptSearch, parallelSearches-2) // one more is being printed, and one waits to be queued
	var listErr error
	go func() {
		defer close(searches)
		listErr = s.start(ctx, runs, ofJob, searches)
	}()
	for search := range searches {
		if err := s.print(ctx, search); err != nil {
			return err
		}
	}
	if s.truncated > 0 {
		fmt.Fprintf(s.notes, "The beginning of some output was dropped because of output_limit, and was not searched (attempts: %d).\n", s.truncated)
	}
	switch {
	case listErr != nil:
		return listErr
	case s.incomplete:
		return errIncomplete
	case s.matched == 0 && ofJob:
		return fmt.Errorf("no line matches in the newest runs of job %s (runs searched: %d)", name, len(runs))
	case s.matched == 0:
		return errors.New("no line matches")
	}
	return nil
}

// runsToSearch returns the IDs of the named run, or of the newest runs of the named job, the oldest first. It prints a
// note if it leaves out older runs, or if some of them are no longer kept.
func runsToSearch(ctx context.Context, a *app.App, client *api.Client, notes io.Writer, o *logOptions, name string) (ids []string, ofJob bool, err error) {
	run, err := findRun(ctx, a, client, io.Discard, name, true, api.RunPart{Limit: 1})
	if err != nil {
		return nil, false, err
	}
	if err := checkTask(&run, o.task); err != nil {
		return nil, false, err
	}
	if api.IsRunID(name) && strings.HasPrefix(run.ID, strings.ToUpper(name)) {
		return []string{run.ID}, false, checkHasOutput(&run, o.task)
	}
	since := o.sinceTime(a.Now())
	for page := (api.Page{PerPage: app.ArchivePageSize}); ; {
		list, err := client.Runs(ctx, api.RunFilter{Namespace: run.Namespace, Job: run.Job}, page, api.Read{})
		if err != nil {
			return nil, true, err
		}
		for i := range list.Items {
			if r := &list.Items[i]; hasStarted(r) && (r.EndedAt == 0 || r.EndedAt >= since) {
				ids = append(ids, r.ID)
			}
		}
		page.Token = list.NextPageToken
		if n := len(list.Items); n > 0 && list.Items[n-1].Archived && list.Items[n-1].EndedAt < since { // the archive may have millions more
			page.Token = ""
		}
		if len(ids) > o.runs {
			fmt.Fprintf(notes, "Older runs of job %s are not searched, because the limit is %d; --runs accepts up to %d.\n", run.Job, o.runs, maxSearchRuns)
			ids, page.Token = ids[:o.runs], ""
		} else if page.Token == "" && list.Incomplete != nil && list.Incomplete.CompleteFrom > since {
			a.NoteIncomplete(notes, "runs", list.Incomplete)
		}
		if page.Token == "" {
			slices.Reverse(ids)
			return ids, true, nil
		}
	}
}

// start begins the search of each attempt, and queues it for printing.
func (s *logSearch) start(ctx context.Context, runs []string, ofJob bool, queue chan<- *attemptSearch) error {
	for _, id := range runs {
		run, err := s.getRun(ctx, id)
		if ofJob && api.ErrorCode(err) == api.CodeNotFound {
			continue // it has just left the history
		}
		if err != nil {
			return err
		}
		if err := s.startRun(ctx, &run, searchScope{named: ofJob}, queue); err != nil {
			return err
		}
	}
	return nil
}

// getRun reads a run, and repeats the request if it is throttled.
func (s *logSearch) getRun(ctx context.Context, id string) (api.Run, error) {
	for {
		run, _, err := s.client.Run(ctx, id, api.Read{})
		if !s.throttled.Retry(ctx, err) {
			return run, err
		}
	}
}

// searchScope describes how the search has reached a run.
type searchScope struct {
	// named is true if each line must name its run.
	named bool
	// depth is the number of calls that lead to the run, and host the node that it was called for.
	depth int
	host  string
}

// startRun is start for one run and the runs that it has called. The options select only among the attempts of the former.
func (s *logSearch) startRun(ctx context.Context, run *api.Run, scope searchScope, queue chan<- *attemptSearch) error {
	attempts := slices.DeleteFunc(new(follower).attemptsOf(run), func(a attempt) bool { return scope.depth == 0 && !s.wants(a) || a.unstarted != "" })
	i := 0
	for found, aheadErr := range app.ReadAhead(ctx, attempts, s.searchSmall) {
		a := attempts[i]
		i++
		search, isDone := &attemptSearch{attempt: a, lines: found}, aheadErr == nil && found != nil
		if !isDone { // the search in its turn reports any error
			search.lines = make(chan api.LogLine, searchAhead)
		}
		if scope.named {
			search.prefix = fmt.Sprintf("%s %s/%d #%d: ", run.ID, a.ref.Task, a.ref.Shard, a.ref.Attempt)
		} else if len(attempts) > 1 {
			search.prefix = fmt.Sprintf("%s/%d #%d: ", a.ref.Task, a.ref.Shard, a.ref.Attempt)
		}
		if scope.host != "" {
			search.prefix = scope.host + " | " + search.prefix
		}
		if a.calledRun != "" && scope.depth <= model.MaxCallDepth {
			inner := searchScope{named: true, depth: scope.depth + 1, host: cmp.Or(a.host, scope.host)}
			var called api.Run
			called, search.err = s.getRun(ctx, a.calledRun)
			if search.err == nil {
				if err := s.startRun(ctx, &called, inner, queue); err != nil {
					return err
				}
			}
			close(search.lines)
		} else if !isDone {
			go s.run(ctx, search)
		}
		select {
		case queue <- search:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// searchSmall returns the matches of an attempt that has printed little, in a closed channel. Such a search takes less
// time than its round trip. It returns nil for other attempts, and if the search fails.
func (s *logSearch) searchSmall(ctx context.Context, a attempt) (chan api.LogLine, error) {
	if !a.final || a.size > maxFetched {
		return nil, nil
	}
	var lines []api.LogLine
	err := s.search(ctx, a.ref, func(line api.LogLine) error {
		if len(lines) == searchAhead {
			return errManyMatches
		}
		lines = append(lines, line)
		return nil
	})
	if err != nil {
		return nil, err
	}
	found := make(chan api.LogLine, len(lines))
	for _, line := range lines {
		found <- line
	}
	close(found)
	return found, nil
}

// errManyMatches ends a search whose matches would take too much memory before their turn.
var errManyMatches = errors.New("too many lines match")

func (s *logSearch) search(ctx context.Context, ref model.AttemptRef, take func(api.LogLine) error) error {
	q := api.LogSearch{LogQuery: s.query(), Pattern: s.grep, IgnoreCase: s.ignoreCase}
	q.Task, q.Shard, q.Attempt = ref.Task, ref.Shard, ref.Attempt
	return s.client.SearchLogs(ctx, ref.RunID, q, take)
}

// run searches an attempt in its turn. It repeats a throttled search, unless that would deliver a line twice.
func (s *logSearch) run(ctx context.Context, search *attemptSearch) {
	defer close(search.lines)
	delivered := false
	deliver := func(line api.LogLine) error {
		delivered = true
		select {
		case search.lines <- line:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	for {
		search.err = s.search(ctx, search.ref, deliver)
		if (delivered && app.IsThrottled(search.err)) || !s.throttled.Retry(ctx, search.err) {
			return
		}
	}
}

// print writes the matches of one attempt. It returns only errors that would recur for the other attempts.
func (s *logSearch) print(ctx context.Context, search *attemptSearch) error {
	if search.truncated {
		s.truncated++
	}
	noted := false
	for line := range search.lines {
		if s.matched++; !noted && isOneStream(s.stream) && !isOneStream(line.Stream) {
			noted = true
			fmt.Fprintf(s.notes, "The matches in run %s, %s are from both streams: %s\n", search.ref.RunID, search.title(), whyMixed)
		}
		if err := s.printLine(search, line); err != nil {
			return err
		}
	}
	if err := errors.Join(s.out.Flush(), ctx.Err()); err != nil || search.err == nil {
		return err
	}
	if code := api.ErrorCode(search.err); code == api.CodeBadRequest || code == api.CodeForbidden || code == api.CodeUnauthorized {
		return search.err
	}
	s.incomplete = true
	_, err := fmt.Fprintf(s.notes, "The output of run %s, %s was not searched completely: %s\n", search.ref.RunID, search.title(), whyIncomplete(search.err))
	return err
}

func (s *logSearch) printLine(search *attemptSearch, line api.LogLine) error {
	if s.asJSON {
		return json.NewEncoder(s.out).Encode(logMatch{search.ref, line})
	}
	text := strings.TrimSuffix(line.Text, "\n")
	if line.Excerpt {
		text += " [excerpt of a longer line]"
	}
	text = search.prefix + text + "\n"
	if !s.clean {
		_, err := s.out.WriteString(text)
		return err
	}
	// Colors are removed too, because the line that would end a color may not be among the matches.
	cleaner := render.NewCleaner(s.out, false)
	_, err := io.WriteString(cleaner, text)
	return errors.Join(err, cleaner.Close())
}
