package transport

import (
	"context"
	"errors"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"
)

// named returns a layer of a node of cluster "c", which admits whoever wants it.
func named(t *testing.T, node string, plain bool, logs io.Writer) (s *StreamLayer, greetings chan Greeting) {
	t.Helper()
	greetings = make(chan Greeting, 4)
	return newLayer(t, func(c *StreamConfig) {
		if logs != nil {
			c.Logger = slogTo(logs)
		}
		c.Plain = func() bool { return plain }
		c.Greet = func(to string) Greeting {
			return Greeting{Cluster: "c", From: Life{Node: node, Incarnation: 3, Applied: 70}, To: Life{Node: to, Incarnation: 2, Applied: 50}}
		}
		c.Admit = func(g Greeting) error {
			greetings <- g
			if g.To.Node != node {
				return errors.New("this is " + node)
			}
			return nil
		}
	}), greetings
}

func identified(node string, s *StreamLayer) raft.ServerAddress {
	return raft.ServerAddress(IdentifiedAddr(node, s.Addr().String()))
}

func TestGreetingNamesBothSides(t *testing.T) {
	logs := &logBuffer{}
	a, _ := named(t, "a", false, nil)
	b, greetings := named(t, "b", false, logs)
	out, err := a.Dial(identified("b", b), testTimeout)
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	want := Greeting{Cluster: "c", From: Life{Node: "a", Incarnation: 3, Applied: 70}, To: Life{Node: "b", Incarnation: 2, Applied: 50}}
	if diff := cmp.Diff(want, receive(t, "greeting", greetings)); diff != "" {
		t.Error(diff)
	}
	in, err := b.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	exchange(t, out, in)

	_, err = a.Dial(identified("x", b), testTimeout)
	if !errors.Is(err, ErrRefused) || !strings.Contains(err.Error(), "this is b") {
		t.Errorf("the caller hears %v", err)
	}
	awaitConns(t, b.set, 1) // the refused one is logged, then closed
	shutdownLayer(t, b)
	if !strings.Contains(logs.String(), "this is b") {
		t.Errorf("the log of the node that refuses says %q", logs)
	}
}

// TestGreetingOfACallerThatHasGivenUp: such ones wait for a node that was frozen, and are no reason for a warning.
func TestGreetingOfACallerThatHasGivenUp(t *testing.T) {
	ln := listen(t)
	out, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(writeText(out, "", []byte("{}")), out.Close()); err != nil {
		t.Fatal(err)
	}
	in, err := ln.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	old := errors.New("an older copy")
	if err := answerGreeting(in, func(Greeting) error { return old }); errors.Is(err, old) || !errors.Is(err, io.EOF) {
		t.Errorf("the log gets %v", err)
	}
}

func TestStaleGreetingIsDroppedSilently(t *testing.T) {
	out, in := net.Pipe()
	defer out.Close()
	logged := make(chan error, 1)
	go func() {
		defer in.Close()
		logged <- answerGreeting(in, func(Greeting) error { return ErrStaleGreeting })
	}()
	if err := writeText(out, "", []byte("{}")); err != nil {
		t.Fatal(err)
	}
	if response, _ := readText(out); len(response) > 0 {
		t.Errorf("the caller is told %q", response)
	}
	if err := <-logged; !errors.Is(err, io.EOF) {
		t.Errorf("the log gets a warning: %v", err)
	}
}

// exchange checks that raft's bytes begin right behind the greeting.
func exchange(t *testing.T, out, in net.Conn) {
	t.Helper()
	if _, err := out.Write([]byte("hello")); err != nil {
		t.Fatal(err)
	}
	buf := make([]byte, 5)
	if _, err := io.ReadFull(in, buf); err != nil || string(buf) != "hello" {
		t.Fatalf("read %q: %v", buf, err)
	}
}

func shutdownLayer(t *testing.T, s *StreamLayer) {
	t.Helper()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

// TestGreetingDuringAnUpgrade: a node of the first release neither greets nor understands it,
// and is served until there are none left.
func TestGreetingDuringAnUpgrade(t *testing.T) {
	old := newLayer(t, nil)
	for _, plain := range []bool{true, false} {
		upgraded, _ := named(t, "a", plain, nil)
		out, err := upgraded.Dial(identified("old", old), testTimeout)
		if (err == nil) != plain {
			t.Errorf("plain %t: calling an old node: %v", plain, err)
		}
		if err == nil {
			in, err := old.Accept()
			if err != nil {
				t.Fatal(err)
			}
			exchange(t, out, in)
			in.Close()
			out.Close()
		}
		call := dialLayer(t, old, upgraded)
		if plain {
			in, err := upgraded.Accept()
			if err != nil {
				t.Fatal(err)
			}
			exchange(t, call, in)
			in.Close()
		} else {
			ended(t, call)
		}
	}
}

// A node that stops may close a connection during the greeting, as the first release does. The machine that takes over its
// address has no state yet, so it would accept a caller that does not greet, and vote in the name of the stopped node.
func TestAReplacedNodeIsNotTakenForTheFirstRelease(t *testing.T) {
	closesAtGreeting := newLayer(t, nil)
	replacement, _ := named(t, "replacement", true, nil)
	caller, _ := named(t, "caller", true, nil)
	addr := closesAtGreeting.Addr().String()
	caller.cfg.Dial = func(ctx context.Context, network, _ string) (net.Conn, error) {
		defer func() { addr = replacement.Addr().String() }()
		return new(net.Dialer).DialContext(ctx, network, addr)
	}
	conn, err := caller.Dial(identified("stopped", closesAtGreeting), testTimeout)
	if err == nil {
		conn.Close()
	}
	if !errors.Is(err, ErrRefused) {
		t.Errorf("got the error %v, want a refusal by the replacement", err)
	}
}

func TestGreetingIsBounded(t *testing.T) {
	s, _ := named(t, "a", false, nil)
	for name, sent := range map[string]string{
		"long":     "\xff\xff" + strings.Repeat("x", 70_000),
		"no JSON":  "\x00\x03abc",
		"half one": "\x00\x09{}",
	} {
		c, err := net.Dial("tcp", s.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		_, _ = io.WriteString(c, greetedPreface+sent) // it may hang up before the end
		if err := c.(*net.TCPConn).CloseWrite(); err != nil && name != "long" {
			t.Fatal(err)
		}
		if got := ended(t, c); len(got) != 0 {
			t.Errorf("%s: answered %q", name, got)
		}
	}
}
