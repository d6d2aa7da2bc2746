package mask

import (
	"slices"
	"strings"
	"testing"
)

func TestURLParts(t *testing.T) {
	for name, c := range map[string]struct{ url, secret, masked, kept string }{
		"fragment":      {"http://host/?token=@@", "first#second", "first", "token|host"},
		"parameters":    {"http://host/?token=@@&page=next", "first&second=third;fourth", "first|second|third|fourth|third;fourth", "page|next"},
		"space":         {"http://host/?token=@@", "first second", "first|second", "token"},
		"escapes":       {"http://host/?token=@@", "a+b%21c%", "a b!c%|a+b!c%", "token"},
		"path":          {"http://host/hooks/@@/send", "first/ab cd?third", "first|ab%20cd|third", "hooks|send"},
		"short pieces":  {"http://host/@@", "ab/cd#ef", "ab/cd", "ab|cd"},
		"password":      {"http://user:@@@host/", "p%40ss:1", "p@ss:1", "user|host"},
		"port":          {"http://user:@@@host/", "12345/second", "12345|second", "user|host"},
		"whole URL":     {"@@", "https://user:pass@chat.example:8443/services/T0123/abcdefghi?token=first", "pass|dXNlcjpwYXNz|chat.example|T0123|abcdefghi|first", "https|8443|services|token"},
		"word as a key": {"@@", "https://host/ping/mykey", "/ping/mykey", "ping"},
		"base URL":      {"@@/items?page=next", "https://chat.example/T0123", "chat.example|T0123", "items|page|next"},
	} {
		parts := New([]string{c.secret}).URLParts(strings.Replace(c.url, "@@", c.secret, 1))
		set := New(parts)
		for text := range strings.SplitSeq(c.masked, "|") {
			if got := set.Text(text); got != Marker {
				t.Errorf("%s: %q is shown as %q; the parts are %q", name, text, got, parts)
			}
		}
		for text := range strings.SplitSeq(c.kept, "|") {
			if got := set.Text(text); got != text {
				t.Errorf("%s: %q is masked; the parts are %q", name, text, parts)
			}
		}
	}
}

func TestURLPartsOfAURLWithoutSecrets(t *testing.T) {
	if parts := slices.Concat(New(nil).URLParts("http://host/path"), New([]string{"in/a/header"}).URLParts("http://host/header")); len(parts) > 0 {
		t.Errorf("got %q, want no parts", parts)
	}
}
