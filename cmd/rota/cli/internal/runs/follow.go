package runs

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// follower prints the output of a run's attempts, one after the other, as they
// write it. What runs at the same time follows after: it is all kept. Only the hosts of a per_node task share a turn.
type follower struct {
	client *api.Client
	out    io.Writer
	notes  io.Writer
	query  api.LogQuery // the parts that are the same for all attempts
	// raw: a terminal gets the output as it is, as everything else does.
	raw bool
	// screen is the writer that receives the output in the end, if that is not out.
	screen io.Writer
	// standalone is set if no other command can reach the cluster. The follower then also prints polls.
	standalone bool
	// oneShard is set if the user has selected a shard, whose lines need no label.
	oneShard bool
	// depth is the number of calls that lead to the run that is being printed.
	depth int
	// ofHost is set if a hostPrinter labels everything that the follower writes.
	ofHost bool
	// printCalled prints a called run that is not followed.
	printCalled func(context.Context, *follower, *api.Run) error
	// want chooses the attempts; nil means all.
	want  func(attempt) bool
	shown map[model.AttemptRef]bool
	// announced are the attempts of which a note says when the next one starts.
	announced map[model.AttemptRef]bool
	// questioned holds the approvals and polls that a note has described.
	questioned map[model.AttemptRef]bool
	// explained holds the reported reasons for waiting.
	explained map[taskTry][]string
	blocked   blockedSince
	// task is the only task that is wanted, if the user has named one.
	task string
	// quiet suppresses the notes that explain a wait for a node or a run, and an immediate restart.
	quiet bool
	now   func() time.Time
	// names of the nodes, by ID; nil until one is needed.
	names map[string]string
	// incomplete: some output broke off, or could not be had.
	incomplete bool
	// truncated is set if output_limit has removed the beginning of some output before it was printed.
	truncated bool
	// firstAsked has, by node ID, when output was first requested from a node that has not responded since.
	firstAsked map[string]time.Time
	// firstStarting has, by node ID, when a request for output was first refused because a node had not caught up. The
	// entry is removed when that output arrives. The entry for anyNode is removed when any output arrives.
	firstStarting map[string]time.Time
	// throttled is shared with the followers of hosts. It is nil until throttleWait is called.
	throttled *app.ThrottleWait
}

// errIncomplete: not all of the output that was asked for could be printed.
var errIncomplete = errors.New("the output is not complete")

// reset prepares the follower for a run of which it has printed nothing.
func (f *follower) reset() {
	f.shown, f.announced, f.explained = map[model.AttemptRef]bool{}, map[model.AttemptRef]bool{}, map[taskTry][]string{}
	f.questioned = map[model.AttemptRef]bool{}
}

// follow prints until the run has ended, and returns it.
func (f *follower) follow(ctx context.Context, id string) (api.Run, error) {
	f.reset()
	return f.followFurther(ctx, id)
}

// followFurther is like follow, but omits the attempts that have already been printed.
func (f *follower) followFurther(ctx context.Context, id string) (api.Run, error) {
	start := followStart{query: f.query, began: f.now()}
	changes, wait := runChanges{client: f.client, id: id, task: f.task}, blockFor
	for {
		run, err := changes.next(ctx, wait)
		if err != nil {
			return run, err
		}
		shownBefore := len(f.shown)
		if err := f.printNew(ctx, &run, changes, &start); err != nil {
			return run, err
		}
		f.noteProgress(&run)
		if run.State.Ended() {
			return run, nil
		}
		if len(f.shown) > shownBefore { // the run may have changed while output was printed
			f.blocked, wait = blockedSince{}, blockedFor
		} else {
			wait = f.noteBlocked(&run)
		}
	}
}

// printNew follows the attempts of a run that have not been printed. The run is the latest of changes.
func (f *follower) printNew(ctx context.Context, run *api.Run, changes runChanges, start *followStart) (err error) {
	attempts := f.attemptsOf(run)
	start.see(attempts)
	for i, a := range f.withOutput(ctx, attempts, func(a attempt) bool { return !f.labels(a) && f.mayFetchFollowed(a) }) {
		switch {
		case !f.isNew(a):
		case f.labels(a):
			f.printTaskHeader(run, a)
			err = f.printHosts(ctx, func(ctx context.Context, p *hostPrinter) error { return p.follow(ctx, run, changes, a.ref.Task, start) })
		default:
			f.shown[a.ref] = true
			if i > 0 {
				f.noteRestart(attempts[i-1], a)
			}
			if a.calledRun != "" && !a.ended {
				f.noteProgress(run) // the called run may take long
			}
			err = f.print(ctx, a, f.needsHeader(hasSeveralParts(run)), start.queryFor(a, start.before[a.ref], f.now()))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// printAll prints what some attempts of a run have written so far. With header, each part has a title.
func (f *follower) printAll(ctx context.Context, run *api.Run, attempts []attempt, header bool) (err error) {
	next := 0
	for i, a := range f.withOutput(ctx, attempts, func(a attempt) bool { return !f.labels(a) }) {
		switch {
		case i < next: // it was printed with the other hosts of its task
		case f.labels(a):
			for next = i; next < len(attempts) && attempts[next].ref.Task == a.ref.Task; {
				next++
			}
			f.printTaskHeader(run, a)
			err = f.printHosts(ctx, func(ctx context.Context, p *hostPrinter) error { return p.printAll(ctx, attempts[i:next]) })
		default:
			err = f.print(ctx, a, f.needsHeader(header), f.query)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isNew reports whether an attempt is wanted and has not been printed.
func (f *follower) isNew(a attempt) bool { return !f.shown[a.ref] && (f.want == nil || f.want(a)) }

// labels reports whether a hostPrinter is to print an attempt.
func (f *follower) labels(a attempt) bool { return a.host != "" && !f.oneShard && !f.ofHost }

// needsHeader reports whether the attempts of a run need titles. Those of a called run do, unless a label identifies them.
func (f *follower) needsHeader(severalParts bool) bool {
	return severalParts || f.depth > 0 && !f.ofHost
}

// printTaskHeader prints the title of the per_node task of an attempt, if other output could be mistaken for its own.
func (f *follower) printTaskHeader(run *api.Run, a attempt) {
	if f.needsHeader(hasSeveralTasks(run) && f.task == "") {
		fmt.Fprintf(f.out, "==> %s <==\n", a.prefix+a.ref.Task) // the next write reports an error
	}
}

// print copies the output of one attempt. Output that cannot be had, its node
// being lost perhaps, is a note and no error: there is more to show.
func (f *follower) print(ctx context.Context, a attempt, header bool, q api.LogQuery) error {
	if a.calledRun != "" {
		return f.printCall(ctx, a, q)
	}
	if a.node == "" && !f.ofHost {
		a.node = f.nodeName(ctx, a.nodeID)
	}
	if header {
		if _, err := fmt.Fprintf(f.out, "==> %s <==\n", a.title()); err != nil {
			return err
		}
	}
	if a.unstarted != "" {
		_, err := fmt.Fprintf(f.notes, "%s %s\n", a.title(), render.Clean(a.unstarted))
		return err
	}
	q.Task, q.Shard, q.Attempt = a.ref.Task, a.ref.Shard, a.ref.Attempt
	out := &checkedWriter{w: f.out}
	err := f.stream(ctx, out, &a, q)
	if out.midLine && (header && f.standalone || f.ofHost) {
		fmt.Fprintln(out) // the next header begins a line
	}
	if out.err != nil {
		return out.err
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err == nil {
		if a.truncated && q.Tail == 0 && (q.Lines == 0 || out.lines < q.Lines) {
			f.truncated = true
			_, err = fmt.Fprintf(f.notes, "The output of %s exceeded output_limit, so only its end was kept.\n", a.title())
		}
		return err
	}
	if q.Follow && api.ErrorCode(err) == api.CodeNotFound {
		if _, _, err := f.client.Run(ctx, a.ref.RunID, api.Read{Brief: true}); api.ErrorCode(err) == api.CodeNotFound {
			return runIsGone(a.ref.RunID)
		}
	}
	f.incomplete = true
	_, err = fmt.Fprintf(f.notes, "The output of %s is incomplete: %s\n", a.title(), whyIncomplete(err))
	return err
}

const whyMixed = "only the replicated output remains, in which stdout and stderr are mixed."

func isOneStream(stream string) bool { return stream == "stdout" || stream == "stderr" }

// whyIncomplete returns the cause of an error of reading output, as the end of a sentence.
func whyIncomplete(err error) string {
	return render.Clean(describe.Sentence(strings.TrimPrefix(err.Error(), api.ErrLogCut.Error()+": ")))
}

// stream copies the output of an attempt to out. While it follows a running attempt, a streamWatch reports an
// unreachable node and ends the wait for output that can no longer arrive. It sets a.truncated if the output has
// lost its beginning, which the run shows only after the attempt has ended.
func (f *follower) stream(ctx context.Context, out io.Writer, a *attempt, q api.LogQuery) error {
	noteUnreachable := sync.OnceFunc(func() {
		fmt.Fprintf(f.notes, "The node of %s is unreachable, and no other node has its latest output. Waiting up to %s for it.\n", a.title(), render.Span(app.RetryTimeout))
	})
	if f.ofHost && a.answers(q) {
		return f.copy(out, bytes.NewReader(a.output))
	}
	if a.fetched != nil {
		return f.copyResponse(out, *a, q, bytes.NewReader(a.fetched.text), func() bool { return a.fetched.mixed })
	}
	watch := &streamWatch{client: f.client, ref: a.ref, query: q, noteUnreachable: noteUnreachable}
	if q.Follow && !a.ended {
		var stop func()
		ctx, stop = watch.start(ctx)
		defer stop()
	}
	body, err := f.open(ctx, *a, q, noteUnreachable)
	if err == nil {
		err = f.copyResponse(out, *a, q, watchedReader{body, watch}, func() bool { return api.StreamsMixed(body) })
		body.Close()
		a.truncated = a.truncated || !selectsPart(q) && api.BeginningOmitted(body)
	}
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// copyResponse copies the response to a query, and notes if it had both streams instead of the requested one.
func (f *follower) copyResponse(out io.Writer, a attempt, q api.LogQuery, body io.Reader, isMixed func() bool) error {
	counted := &checkedWriter{w: out}
	err := f.copy(counted, body)
	if counted.bytes > 0 && isMixed() && isOneStream(q.Stream) {
		fmt.Fprintf(f.notes, "The output of %s has both streams: %s\n", a.title(), whyMixed)
	}
	return err
}

// nodeName returns the name of a node; "" if it cannot be had.
func (f *follower) nodeName(ctx context.Context, id string) string {
	if f.names == nil {
		f.names = map[string]string{}
	}
	if _, asked := f.names[id]; !asked && id != "" {
		f.names[id] = ""
		if nodes, err := app.FindNodes(ctx, f.client, api.NodeFilter{IDs: []string{id}}, 0); err == nil {
			for i := range nodes.Items {
				f.names[nodes.Items[i].ID] = nodes.Items[i].Name
			}
		}
	}
	return f.names[id]
}

// copy cleans what goes to a terminal: its author is not the owner of the terminal.
func (f *follower) copy(out io.Writer, body io.Reader) error {
	screen := cmp.Or(f.screen, f.out)
	if f.raw || !render.IsTerminal(screen) {
		_, err := io.Copy(out, body)
		return err
	}
	cleaner := render.NewCleaner(out, render.ScreenOf(screen).Color && !f.ofHost) // a color could last into the line of another host
	_, err := io.Copy(cleaner, body)
	return errors.Join(err, cleaner.Close())
}

// open requests the output of an attempt. It tries again while an agent may only be restarting: for restartGrace in all
// for each node, or for app.RetryTimeout if the command follows the run. It also repeats a throttled request.
func (f *follower) open(ctx context.Context, a attempt, q api.LogQuery, noteUnreachable func()) (io.ReadCloser, error) {
	f.beginWait(a.nodeID, q.Follow)
	noteStarting := sync.OnceFunc(func() {
		fmt.Fprintf(f.notes, "The output of %s is not available until a node has caught up with a leader. Waiting up to %s for it.\n", a.title(), render.Span(app.RetryTimeout))
	})
	notedLimit := false
	for since, began := q.Since, f.now(); ; q.Since = keepSince(since, began, f.now()) {
		body, err := f.client.Logs(ctx, a.ref.RunID, q)
		if f.throttleWait().Retry(ctx, err) {
			if !notedLimit && f.now().Sub(began) > restartGrace {
				notedLimit = true
				fmt.Fprintf(f.notes, "Waiting up to %s for the output of %s: %s\n", render.Span(app.RetryTimeout), a.title(), whyIncomplete(err))
			}
			continue
		}
		if err == nil {
			delete(f.firstAsked, a.nodeID)
			delete(f.firstStarting, a.nodeID)
			delete(f.firstStarting, anyNode)
			return body, nil
		}
		answered, waited := errors.As(err, new(*api.StatusError)), time.Since(f.firstAsked[a.nodeID])
		starting := q.Follow && f.waitsForStart(a.nodeID, err)
		isFinal := !api.Temporary(err) || app.IsThrottled(err) || (answered && a.ended && !starting)
		if isFinal || waited > app.RetryTimeout || (!q.Follow && waited > restartGrace) {
			return nil, err
		}
		if starting && f.now().Sub(f.firstStarting[a.nodeID]) > restartGrace {
			noteStarting()
		} else if answered && !starting && waited > restartGrace {
			noteUnreachable()
		}
		if !tick.Sleep(ctx, app.PollInterval) {
			return nil, ctx.Err()
		}
	}
}

func (f *follower) throttleWait() *app.ThrottleWait {
	if f.throttled == nil {
		f.throttled = new(app.ThrottleWait)
	}
	return f.throttled
}

// beginWait records when a node is asked for output. Unless restart is set, an earlier wait for the node continues.
func (f *follower) beginWait(nodeID string, restart bool) {
	if f.firstAsked == nil {
		f.firstAsked, f.firstStarting = map[string]time.Time{}, map[string]time.Time{}
	}
	if _, asked := f.firstAsked[nodeID]; !asked || restart {
		f.firstAsked[nodeID] = time.Now()
	}
}

// anyNode stands for the agent that receives the requests, which may itself be the node that has not caught up.
const anyNode = "*"

// waitsForStart reports whether an error means that a node has not caught up since it started, and is worth waiting for.
// All attempts on the node share one app.RetryTimeout, because it may hold the output of many.
func (f *follower) waitsForStart(nodeID string, err error) bool {
	if api.ErrorCode(err) != api.CodeNoLeader {
		return false
	}
	now, waits := f.now(), true
	for _, id := range []string{nodeID, anyNode} {
		f.firstStarting[id] = cmp.Or(f.firstStarting[id], now)
		waits = waits && now.Sub(f.firstStarting[id]) <= app.RetryTimeout
	}
	return waits
}

// checkedWriter remembers that writing failed, to distinguish that from a failed read. It also counts what is written.
type checkedWriter struct {
	lines, bytes int64
	w            io.Writer
	err          error
	// midLine is true if the last byte was not a line break.
	midLine bool
}

func (c *checkedWriter) Write(p []byte) (int, error) {
	if len(p) > 0 {
		c.midLine = p[len(p)-1] != '\n'
	}
	c.bytes += int64(len(p))
	c.lines += int64(bytes.Count(p, []byte("\n")))
	n, err := c.w.Write(p)
	if err != nil {
		c.err = err
	}
	return n, err
}
