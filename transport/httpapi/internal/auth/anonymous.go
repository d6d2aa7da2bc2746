package auth

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// Bounds of the list of callers.
const (
	// MaxCallers is the number of anonymous callers that a node remembers.
	MaxCallers     = 256
	maxProgramName = 100
)

// anonymous remembers who will be refused once the cluster is secured.
type anonymous struct {
	mu      sync.Mutex
	callers map[[2]string]*api.Caller
}

// note counts a request, if this node has a key already. One that another node passes on was
// counted there.
func (l *anonymous) note(a *Guard, r *http.Request, c *Caller) {
	if !a.Access.Keyed() || r.Header.Get(transport.ForwardedHeader) != "" {
		return
	}
	program := strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return -1
		}
		return r
	}, r.UserAgent())
	program = strings.ToValidUTF8(program[:min(len(program), maxProgramName)], "")
	l.mu.Lock()
	defer l.mu.Unlock()
	key := [2]string{c.Address, program}
	known := l.callers[key]
	if known == nil {
		l.makeRoom()
		known = &api.Caller{Node: a.NodeName, Address: c.Address, Program: program}
		l.callers[key] = known
	}
	known.Last = c.At.Time()
	known.Count++
}

// makeRoom forgets the caller that has been silent for longest if there are too many.
func (l *anonymous) makeRoom() {
	if l.callers == nil {
		l.callers = map[[2]string]*api.Caller{}
	}
	if len(l.callers) < MaxCallers {
		return
	}
	oldest := slices.MinFunc(slices.Collect(maps.Values(l.callers)), func(a, b *api.Caller) int { return a.Last.Compare(b.Last) })
	delete(l.callers, [2]string{oldest.Address, oldest.Program})
}

// Anonymous returns who has called this node without a credential since it has a key file,
// the latest first. It remembers 256.
func (a *Guard) Anonymous() []api.Caller {
	a.anonymous.mu.Lock()
	defer a.anonymous.mu.Unlock()
	list := make([]api.Caller, 0, len(a.anonymous.callers))
	for _, c := range a.anonymous.callers {
		list = append(list, *c)
	}
	slices.SortFunc(list, func(a, b api.Caller) int {
		return cmp.Or(b.Last.Compare(a.Last), cmp.Compare(a.Address, b.Address), cmp.Compare(a.Program, b.Program))
	})
	return list
}
