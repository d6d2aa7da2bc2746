package transport

import (
	"strings"
	"testing"
)

func TestProbeSaysWhyANodeCannotJoin(t *testing.T) {
	ring := newRing(t)
	other := newRing(t)
	keyed, met := NewLink(ring, nil), NewLink(ring, nil)
	member := securedLink(ring)
	member.Settle()
	for name, c := range map[string]struct {
		joins, there *Link
		want         []string // in the explanation; nil: there is none
	}{
		"no key":                   {nil, securedLink(ring), []string{"requires the cluster key: copy /etc/rota/cluster.key"}},
		"another key":              {securedLink(other), securedLink(ring), []string{other.ID(), ring.ID(), "has another key"}},
		"a keyed cluster":          {securedLink(ring), NewLink(ring, nil), []string{`still open: run "rota secure" there`}},
		"an open cluster":          {securedLink(ring), nil, []string{`still open: run "rota secure" there`}},
		"both open":                {nil, nil, nil},
		"not yet secured here":     {keyed, member, nil},
		"meets a new node":         {met, securedLink(ring), nil},
		"no key for a member":      {nil, member, []string{"requires the cluster key"}},
		"both secured by one key":  {securedLink(ring), securedLink(ring), nil},
		"no key for a keyed one":   {nil, NewLink(ring, nil), nil},
		"keyed, and an open other": {NewLink(ring, nil), nil, nil},
	} {
		t.Run(name, func(t *testing.T) {
			ln := listen(t)
			go func() {
				conn, err := ln.Accept()
				if err != nil {
					return
				}
				defer conn.Close()
				Prober{Link: c.there}.Answer(conn)
			}()
			err := Prober{Link: c.joins}.Ask(t.Context(), ln.Addr().String())
			if (err == nil) != (c.want == nil) {
				t.Fatalf("%v, want %q", err, c.want)
			}
			for _, part := range c.want {
				if !strings.Contains(err.Error(), part) {
					t.Errorf("%v, want %q", err, part)
				}
			}
		})
	}
	receive(t, "notice that the cluster is secured", keyed.Called())
	select {
	case <-met.Called():
		t.Error("a new node passes for a secured cluster")
	default:
	}
	ln := listen(t)
	gone := ln.Addr().String()
	ln.Close()
	if err := (Prober{Link: keyed}).Ask(t.Context(), gone); err != nil {
		t.Errorf("nobody there: %v", err)
	}
}
