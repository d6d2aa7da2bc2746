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
func named(t *testing.T, node string, logs io.Writer) (s *StreamLayer, greetings chan Greeting) {
	t.Helper()
	greetings = make(chan Greeting, 4)
	return newLayer(t, func(c *StreamConfig) {
		if logs != nil {
			c.Logger = slogTo(logs)
		}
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
	a, _ := named(t, "a", nil)
	b, greetings := named(t, "b", logs)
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

// A machine that takes over the address of a stopped server has no state yet. If it served a caller that does not say
// whom it wants, it would vote in the name of the stopped server.
func TestNoConnectionWithoutAGreeting(t *testing.T) {
	logs := &logBuffer{}
	server, _ := named(t, "replacement", logs)
	conn, err := net.Dial("tcp", server.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, ungreetedPreface); err != nil {
		t.Fatal(err)
	}
	ended(t, conn)
	if got := logs.String(); !strings.Contains(got, "version 0.1.0") {
		t.Errorf("the log does not name the caller's version:\n%s", got)
	}
}

func TestAClosedGreetingIsNotRepeated(t *testing.T) {
	caller, _ := named(t, "caller", nil)
	calls := 0
	caller.cfg.Dial = func(context.Context, string, string) (net.Conn, error) {
		calls++
		conn, stopped := net.Pipe()
		return conn, stopped.Close()
	}
	if _, err := caller.Dial(raft.ServerAddress(IdentifiedAddr("stopped", "127.0.0.1:1")), testTimeout); err == nil || calls != 1 {
		t.Errorf("got the error %v after %d connections, want an error after one", err, calls)
	}
}

func TestGreetingIsBounded(t *testing.T) {
	s, _ := named(t, "a", nil)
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
		_, _ = io.WriteString(c, preface+sent) // it may hang up before the end
		if err := c.(*net.TCPConn).CloseWrite(); err != nil && name != "long" {
			t.Fatal(err)
		}
		if got := ended(t, c); len(got) != 0 {
			t.Errorf("%s: answered %q", name, got)
		}
	}
}
