package setup

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// typed sets a machine up with these answers, and returns its settings.
func typed(t *testing.T, o options, h host, answers ...string) (settings, out string, err error) {
	t.Helper()
	dir := t.TempDir()
	o.file, o.keyFile = filepath.Join(dir, "agent.hcl"), filepath.Join(dir, "key")
	var printed bytes.Buffer
	q := &questions{ctx: t.Context(), in: bufio.NewReader(strings.NewReader(strings.Join(answers, "\n") + "\n")), out: io.Discard}
	err = o.setUp(t.Context(), q, &printed, h)
	text, readErr := os.ReadFile(o.file)
	if err != nil && readErr == nil {
		t.Errorf("refused, and written all the same:\n%s", text)
	}
	return string(text), printed.String(), err
}

// TestOneClusterIsTyped: of the machines that a person sets up one after the other, one makes a key.
func TestOneClusterIsTyped(t *testing.T) {
	settings, out, err := typed(t, options{}, machineAt("192.0.2.11"), "n1", "", "", "yes", "192.0.2.12 192.0.2.13")
	if err != nil || !strings.Contains(out, "Created ") || !strings.Contains(settings, `join = ["192.0.2.11", "192.0.2.12", "192.0.2.13"]`) {
		t.Errorf("the first: %v\n%s", err, out)
	}
	for name, c := range map[string]struct {
		answers []string
		want    string
	}{
		"the second":      {[]string{"n2", "", "", "no", "192.0.2.11, 192.0.2.12, 192.0.2.13"}, "scp -p"},
		"it stands first": {[]string{"n2", "", "", "no", "192.0.2.12, 192.0.2.11, 192.0.2.13"}, "is listed first"},
		"names nobody":    {[]string{"n2", "", "", "no", ""}, "addresses of the others"},
		"no answer":       {[]string{"n2", "", "", "", "", "", "", "", ""}, "yes or no"},
	} {
		t.Run(name, func(t *testing.T) {
			if _, _, err := typed(t, options{}, machineAt("192.0.2.12"), c.answers...); !errors.Is(err, ErrUsage) || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%v, want %q", err, c.want)
			}
		})
	}
}

// TestTypedAddress: a typo is asked about, and an address behind NAT is taken.
func TestTypedAddress(t *testing.T) {
	for name, answers := range map[string][]string{
		"a typo":       {"n4", "192.0.2.41", "no", "192.0.2.14", "192.0.2.11"},
		"no address":   {"n4", "n4.example.com", "192.0.2.14", "192.0.2.11"},
		"what it has":  {"n4", "", "192.0.2.11"},
		"behind a NAT": {"n4", "198.51.100.7", "yes", "192.0.2.11"},
	} {
		t.Run(name, func(t *testing.T) {
			settings, out, err := typed(t, options{open: true}, machineAt("192.0.2.14"), answers...)
			isBehind := name == "behind a NAT"
			if err != nil || strings.Contains(settings, "\nbind = \"192.0.2.14\"\n") == isBehind || strings.Contains(out, "NO INTERFACE OF THIS MACHINE HAS 198.51.100.7") != isBehind {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
}
