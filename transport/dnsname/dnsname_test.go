package dnsname_test

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/transport/dnsname"
	"github.com/rota-scheduler/rota/transport/dnsname/dnstest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestAddresses(t *testing.T) {
	records := []string{
		"three.test. A 127.0.0.3", "three.test. A 127.0.0.2", "three.test. AAAA ::1",
		"blocked.test. A 0.0.0.0", "text.test. TXT hello",
	}
	for i := range 3 * dnsname.MaxAnswers {
		records = append(records, fmt.Sprintf("many.test. A 127.0.1.%d", i+1))
	}
	r := dnstest.Start(t, "127.0.0.1:0", records...).Resolver()
	got, err := dnsname.Addresses(t.Context(), r, "three.test")
	want := []netip.Addr{netip.MustParseAddr("127.0.0.2"), netip.MustParseAddr("127.0.0.3"), netip.MustParseAddr("::1")}
	if diff := cmp.Diff(want, got, cmpopts.EquateComparable(netip.Addr{})); diff != "" || err != nil {
		t.Errorf("%s, error %v", diff, err)
	}
	if got, err := dnsname.Addresses(t.Context(), r, "many.test"); err != nil || len(got) != dnsname.MaxAnswers {
		t.Errorf("of many records %d are taken, error %v", len(got), err)
	}
	for _, name := range []string{"none.test", "blocked.test", "text.test"} {
		_, err := dnsname.Addresses(t.Context(), r, name)
		if e, ok := errors.AsType[*dnsname.Error](err); !ok || !e.NotFound || !strings.Contains(err.Error(), name+" cannot be looked up: DNS has no address for it") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestTargets(t *testing.T) {
	r := dnstest.Start(t, "127.0.0.1:0",
		"_rota._tcp.test. SRV 20 1 7720 later.test.", "_rota._tcp.test. SRV 10 1 7710 first.test.",
		"_off._tcp.test. SRV 0 0 0 .", "_web._tcp.test. A 127.0.0.1").Resolver()
	got, err := dnsname.Targets(t.Context(), r, "_rota._tcp.test")
	if diff := cmp.Diff([]dnsname.Target{{Host: "first.test", Port: 7710}, {Host: "later.test", Port: 7720}}, got); diff != "" || err != nil {
		t.Errorf("%s, error %v", diff, err)
	}
	for name, want := range map[string]string{"_off._tcp.test": "no such service", "_none._tcp.test": "no SRV record", "_web._tcp.test": "no SRV record"} {
		_, err := dnsname.Targets(t.Context(), r, name)
		if e, ok := errors.AsType[*dnsname.Error](err); !ok || !e.NotFound || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", name, err, want)
		}
	}
}

// TestServerThatFails: that DNS does not answer is told from an answer that there is nothing, in words
// that stay the same.
func TestServerThatFails(t *testing.T) {
	server := dnstest.Start(t, "127.0.0.1:0")
	server.Fail(true)
	texts := map[string]bool{}
	for range 2 {
		_, err := dnsname.Addresses(t.Context(), server.Resolver(), "a.test")
		if e, ok := errors.AsType[*dnsname.Error](err); !ok || e.NotFound {
			t.Fatalf("got %v", err)
		}
		texts[err.Error()] = true
	}
	if len(texts) != 1 {
		t.Errorf("one reason has several texts: %v", texts)
	}
}

// TestSilentServer: a lookup ends with its context, whatever it asks for.
func TestSilentServer(t *testing.T) {
	server := dnstest.Start(t, "127.0.0.1:0")
	server.Silence(true)
	for name, lookUp := range map[string]func(context.Context) error{
		"a.test": func(ctx context.Context) error {
			_, err := dnsname.Addresses(ctx, server.Resolver(), "a.test")
			return err
		},
		"_a._tcp.test": func(ctx context.Context) error {
			_, err := dnsname.Targets(ctx, server.Resolver(), "_a._tcp.test")
			return err
		},
	} {
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() { done <- lookUp(ctx) }()
		for asked := range server.Asked() {
			if strings.TrimSuffix(asked, ".") == name {
				break
			}
		}
		cancel()
		select {
		case err := <-done:
			if e, ok := errors.AsType[*dnsname.Error](err); !ok || e.NotFound {
				t.Errorf("%s: %v", name, err)
			}
		case <-time.After(2 * time.Second):
			t.Errorf("the lookup of %s goes on", name)
			<-done
		}
	}
}

func TestCheck(t *testing.T) {
	for _, good := range []string{"a", "localhost", "rota.example.com.", "_rota._tcp.example.com", "my_host", "xn--mnchen-3ya.example", "3com.example", strings.Repeat("a", 63)} {
		if err := dnsname.Check(good); err != nil {
			t.Errorf("%q: %v", good, err)
		}
	}
	for bad, want := range map[string]string{
		"": "empty", ".": "two dots in a row", "a..b": "two dots in a row", "192.0.2.300": "IP address", "10.0.0": "IP address", "7": "IP address", "10.0.0.1.": "IP address",
		"a b": "commas", "http://a": "URL", "münchen.example": "xn--", "-a": "hyphen", "a-.b": "hyphen", "*.a": "letters",
		strings.Repeat("a", 64): "63", strings.Repeat("a.", 127): "253",
	} {
		if err := dnsname.Check(bad); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", bad, err, want)
		}
	}
}
