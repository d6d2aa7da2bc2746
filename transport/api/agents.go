package api

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// Bounds of a client with several addresses.
const (
	maxAddrs = 64
	// nextAfter is how long an agent may be silent before the next one is asked as well.
	nextAfter = time.Second
	// spareFor is how long an agent that knows no leader is used before others are asked
	// again.
	spareFor = 10 * time.Second
)

// agents are the addresses of a client, and the one that it talks to.
type agents struct {
	urls []*url.URL
	// chosen is nil until one of several has answered.
	chosen atomic.Pointer[url.URL]
	// spare is used while none is chosen.
	spare atomic.Pointer[spare]
	// noLeader is called with the HeaderNoLeader of an answer that has one.
	noLeader func(since time.Time)
	// advised is called with the HeaderAdvice of an answer that has one.
	advised func(advice string)
}

// spare is an agent that answers and knows no leader.
type spare struct {
	url   *url.URL
	until time.Time
}

func parseAddrs(list string) (*agents, error) {
	parts := strings.Split(list, ",")
	if len(parts) > maxAddrs {
		return nil, fmt.Errorf("%d addresses are given, at most %d are allowed", len(parts), maxAddrs)
	}
	a := &agents{}
	for _, part := range parts {
		u, err := parseAddr(strings.TrimSpace(part))
		if err != nil {
			return nil, err
		}
		a.urls = append(a.urls, u)
	}
	return a, nil
}

func (a *agents) String() string {
	if u := a.chosen.Load(); u != nil {
		return u.String()
	}
	names := make([]string, len(a.urls))
	for i, u := range a.urls {
		names[i] = u.String()
	}
	return strings.Join(names, ", ")
}

// leave gives up an agent that cannot be connected to, and reports whether there are
// others.
func (a *agents) leave(u *url.URL) bool {
	if a.alone(u) {
		return false
	}
	a.deselect(u)
	a.spare.Store(nil)
	return true
}

// deselect has the next request look for an agent that knows a leader, as u does not.
func (a *agents) deselect(u *url.URL) {
	if !a.alone(u) {
		a.chosen.CompareAndSwap(u, nil)
	}
}

// alone reports whether an agent is the only one, and not one of several behind a name.
func (a *agents) alone(u *url.URL) bool { return len(a.urls) == 1 && a.urls[0] == u }

// agent returns the address to talk to. Of several it is the first that knows the cluster's
// leader: they are asked in their order, the next one as soon as one has answered otherwise
// or was silent for a second. So a machine that hangs costs a second, and nothing that
// changes the cluster is sent twice. If none knows a leader it is one that answers, for a
// while.
func (c *Client) agent(ctx context.Context) (*url.URL, error) {
	if u := c.agents.chosen.Load(); u != nil {
		return u, nil
	}
	if s := c.agents.spare.Load(); s != nil && time.Now().Before(s.until) {
		return s.url, nil
	}
	urls := c.agents.urls
	if len(urls) == 1 {
		behind, err := c.lookUp(ctx, urls[0])
		if err != nil {
			return nil, noneAnswers{err}
		}
		if len(behind) == 0 {
			c.agents.chosen.Store(urls[0])
			return urls[0], nil
		}
		urls = behind
	}
	found, ready, err := c.findAgent(ctx, urls)
	if err != nil {
		return nil, err
	}
	c.agents.use(found, ready)
	return found, nil
}

// use selects an agent that has responded. An agent that is not ready is used only for a limited time.
func (a *agents) use(u *url.URL, ready bool) {
	if ready {
		a.chosen.Store(u)
	} else {
		a.spare.Store(&spare{u, time.Now().Add(spareFor)})
	}
}

// answer is what has come of asking an agent.
type answer struct {
	from   *url.URL
	behind []*url.URL // the agents that the name in from stands for: they are to be asked instead
	ready  bool
	err    error
}

// findAgent asks the agents. ready is false if none of them knows a leader.
func (c *Client) findAgent(ctx context.Context, urls []*url.URL) (found *url.URL, ready bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	answers := make(chan answer, len(urls)+maxAddrs) // room for all, also if nobody reads any more
	urls = slices.Clone(urls)
	room := maxAddrs
	next := time.NewTimer(0)
	defer next.Stop()
	unanswered := map[*url.URL]time.Time{} // when they were asked
	var failed noneAnswers
	for asked := 0; asked < len(urls) || len(unanswered) > 0; {
		select {
		case <-next.C:
			if asked < len(urls) {
				u := urls[asked]
				asked++
				unanswered[u] = time.Now()
				go func() { answers <- c.ask(ctx, u) }()
				next.Reset(nextAfter)
			} else if found != nil {
				return found, false, nil
			}
		case a := <-answers:
			delete(unanswered, a.from)
			switch {
			case a.ready:
				return a.from, true, nil
			case len(a.behind) > 0:
				behind := a.behind[:min(len(a.behind), room)]
				room -= len(behind)
				urls = slices.Insert(urls, asked, behind...)
			case a.err != nil:
				failed = append(failed, a.err)
			case found == nil:
				found = a.from
			}
			if asked < len(urls) {
				next.Reset(0)
			} else {
				next.Reset(remaining(unanswered))
			}
		}
	}
	if found != nil {
		return found, false, nil
	}
	return nil, false, failed
}

// remaining returns how long to wait until nextAfter is over for each agent that has not
// answered yet.
func remaining(unanswered map[*url.URL]time.Time) time.Duration {
	longest := time.Duration(0)
	for _, asked := range unanswered {
		longest = max(longest, nextAfter-time.Since(asked))
	}
	return longest
}

// noneAnswers says of each of several agents why it did not answer.
type noneAnswers []error

func (e noneAnswers) Unwrap() []error { return e }

// Error gives each reason once, after the agents to which it applies.
func (e noneAnswers) Error() string {
	var reasons []string
	hosts := map[string][]string{}
	for _, err := range e {
		reason := err.Error()
		if one, ok := errors.AsType[*noAnswer](err); ok {
			reason = reasonOf(one.err)
			hosts[reason] = append(hosts[reason], one.host)
		}
		if !slices.Contains(reasons, reason) {
			reasons = append(reasons, reason)
		}
	}
	for i, reason := range reasons {
		if len(hosts[reason]) > 0 {
			reasons[i] = strings.Join(hosts[reason], ", ") + ": " + reason
		}
	}
	return strings.Join(reasons, "; ")
}

// noAnswer is why one agent did not answer.
type noAnswer struct {
	host string
	err  error
}

func (e *noAnswer) Unwrap() error { return e.err }
func (e *noAnswer) Error() string { return e.host + ": " + reasonOf(e.err) }

// ask looks up the name of an agent, and probes the agent if that stands for no other.
func (c *Client) ask(ctx context.Context, u *url.URL) answer {
	behind, err := c.lookUp(ctx, u)
	if err != nil || len(behind) > 0 {
		return answer{from: u, behind: behind, err: err}
	}
	ready, err := c.ready(ctx, u)
	if _, named := errors.AsType[*noAnswer](err); err != nil && !named {
		err = &noAnswer{c.placeOf(u), err}
	}
	return answer{from: u, ready: ready, err: err}
}
