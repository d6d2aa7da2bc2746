package mask

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"
)

func TestTextMasksEachForm(t *testing.T) {
	const secret = `p@ss "wörd"/<1>(+)`
	set := New([]string{secret})
	for name, form := range map[string]string{
		"plain":              secret,
		"query":              "p%40ss+%22w%C3%B6rd%22%2F%3C1%3E%28%2B%29",
		"curl":               "p%40ss+%22w%c3%b6rd%22%2f%3c1%3e%28%2b%29",
		"encodeURIComponent": "p%40ss%20%22w%C3%B6rd%22%2F%3C1%3E(%2B)",
		"Python quote":       "p%40ss%20%22w%C3%B6rd%22/%3C1%3E%28%2B%29",
		"jq":                 `p@ss \"wörd\"/<1>(+)`,
		"Python JSON":        `p@ss \"w\u00f6rd\"/<1>(+)`,
		"PHP JSON":           `p@ss \"w\u00f6rd\"\/<1>(+)`,
		"Go JSON":            `p@ss \"wörd\"/\u003c1\u003e(+)`,
		"HTML":               `p@ss &#34;wörd&#34;/&lt;1&gt;(+)`,
		"base64":             base64.StdEncoding.EncodeToString([]byte(secret)),
		"base64 for URLs":    base64.URLEncoding.EncodeToString([]byte(secret)),
	} {
		if got := set.Text("a " + form + " b"); got != "a (redacted) b" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestTextMasksEachQuoting(t *testing.T) {
	const secret = `it's "ö" <&> +$x\~*!`
	set := New([]string{secret})
	for name, form := range map[string]string{
		"Go html":               `it&#39;s &#34;ö&#34; &lt;&amp;&gt; +$x\~*!`,
		"Go html/template":      `it&#39;s &#34;ö&#34; &lt;&amp;&gt; &#43;$x\~*!`,
		"Python html.escape":    `it&#x27;s &quot;ö&quot; &lt;&amp;&gt; +$x\~*!`,
		"PHP htmlspecialchars":  `it&#039;s &quot;ö&quot; &lt;&amp;&gt; +$x\~*!`,
		"Ruby CGI.escapeHTML":   `it&#39;s &quot;ö&quot; &lt;&amp;&gt; +$x\~*!`,
		"XML":                   `it&apos;s &quot;ö&quot; &lt;&amp;&gt; +$x\~*!`,
		"XML attribute":         `it's &quot;ö&quot; &lt;&amp;&gt; +$x\~*!`,
		"XML text":              `it's "ö" &lt;&amp;&gt; +$x\~*!`,
		"bash -x":               `it'\''s "ö" <&> +$x\~*!`,
		"Python shlex.quote":    `it'"'"'s "ö" <&> +$x\~*!`,
		"bash export -p":        `it's \"ö\" <&> +\$x\\~*!`,
		"bash printf %q":        `it\'s\ \"ö\"\ \<\&\>\ +\$x\\~\*\!`,
		"bash printf %q, ASCII": `it\'s "\303\266" <&> +$x\\~*!`,
		"Python repr":           `it\'s "ö" <&> +$x\\~*!`,
		"URLSearchParams":       `it%27s+%22%C3%B6%22+%3C%26%3E+%2B%24x%5C%7E*%21`,
		"PHP urlencode":         `it%27s+%22%C3%B6%22+%3C%26%3E+%2B%24x%5C%7E%2A%21`,
	} {
		if got := set.Text("a " + form + " b"); got != "a (redacted) b" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

// Each form costs memory and time, so an encoding must add a form only if it changes the secret.
func TestNumberOfForms(t *testing.T) {
	var printable string
	for c := byte(' '); c <= '~'; c++ {
		printable += string(c)
	}
	for secret, limit := range map[string]int{"CorrectHorse1": 5, "ö\t" + printable: 48} {
		if forms := Forms(secret); len(forms) > limit {
			t.Errorf("%q has %d forms, want at most %d", secret, len(forms), limit)
		}
	}
}

func TestTextMasksBase64OfALongerInput(t *testing.T) {
	const secret = "correct-horse-battery"
	for _, user := range []string{"ab:", "abc:", "abcd:"} {
		got := New([]string{secret}).Text(base64.StdEncoding.EncodeToString([]byte(user + secret + "\n")))
		if !strings.Contains(got, Marker) || len(got)-len(Marker) > 12 {
			t.Errorf("after %q: %s", user, got)
		}
	}
}

func TestText(t *testing.T) {
	var long string
	for i := range 40 {
		long += fmt.Sprintf("%03d-", i)
	}
	for name, c := range map[string]struct {
		secrets    []string
		text, want string
	}{
		"no secrets":          {nil, "abcd", "abcd"},
		"too short":           {[]string{"abc"}, "abc", "abc"},
		"overlapping":         {[]string{"abcdef", "defghi"}, "-abcdefghi-", "-(redacted)-"},
		"one within another":  {[]string{"bcde", "abcdefg"}, "abcdefg bcde abcdef", "(redacted) (redacted) a(redacted)f"},
		"final newline":       {[]string{"\uFEFFhunter2\r\n"}, "is hunter2.", "is (redacted)."},
		"lines":               {[]string{"first line\n  second line\n}"}, "> first line\r\n> second line }", "> (redacted)\r\n> (redacted) }"},
		"short lines":         {[]string{"ab\ncd"}, "ab\ncd ab", "(redacted) ab"},
		"long":                {[]string{long}, "<" + long + ">", "<(redacted)>"},
		"long, wrapped":       {[]string{long[:159]}, wrapped(base64.StdEncoding.EncodeToString([]byte(long[:159])), 76), Marker},
		"only the beginning":  {[]string{"hunter2"}, "hunter", "hunter"},
		"twice without a gap": {[]string{"hunter2"}, "hunter2hunter2", Marker},
	} {
		if got := New(c.secrets).Text(c.text); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestCutSecrets(t *testing.T) {
	set := New([]string{"correct-horse"})
	if got := set.Tail([]byte("ect-horse and correct-ho"), 25); string(got) != "(redacted) and (redacted)" { //nolint:misspell // the end of a secret
		t.Errorf("Tail: %s", got)
	}
	err := set.Error(fmt.Errorf("line %.12q: %w", "pw=correct-horse", fs.ErrInvalid))
	if err.Error() != `line "pw=(redacted)": invalid argument` || !errors.Is(err, fs.ErrInvalid) {
		t.Errorf("Error: %v", err)
	}
	text := []byte("correct-horse, correct")
	if set.Overwrite(text, true); string(text) != "*************, *******" {
		t.Errorf("Overwrite: %s", text)
	}
}

func TestFind(t *testing.T) {
	got := New([]string{`pa"ss`, "one line\nunused line"}).Find(`{"p": "pa\"ss"}`, "one line", "one line!")
	if want := []string{"one line", `pa"ss`, `pa\"ss`}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStreamHoldsBackOnlyTheBeginningOfASecret(t *testing.T) {
	var out []byte
	stream := New([]string{"hunter2\nsecond line"}).Stream()
	for _, step := range [][2]string{{"ready\n", "ready\n"}, {"> hunt", "> "}, {"ing\n", "hunting\n"}} {
		out = nil
		if stream.Write([]byte(step[0]), func(b []byte) { out = append(out, b...) }); string(out) != step[1] {
			t.Errorf("after %q: got %q, want %q", step[0], out, step[1])
		}
	}
}

// FuzzStream compares the search with a plain one, and a stream with the whole text.
func FuzzStream(f *testing.F) {
	f.Add("hunter2", "ter2x", "a hunter2x hunhunter2hunter", uint8(0))
	f.Add("aaaa", "aaaaab", "aaaaaaabaaa", uint8(2))
	f.Add(strings.Repeat("abcdefg", 20), "line one\nline two", strings.Repeat("abcdefg", 25)+"line one\nline", uint8(30))
	f.Add("hunter2", "correct-horse", strings.Repeat("a line without a secret\n", 30), uint8(255))
	f.Fuzz(func(t *testing.T, first, second, text string, size uint8) {
		set := New([]string{first, second})
		text += first + text + second
		var spans []span
		for i := range len(text) {
			for _, p := range set.index().patterns {
				if bytes.HasPrefix([]byte(text[i:min(i+MaxPattern, len(text))]), p) {
					spans = appendSpan(spans, span{i, i + len(p)})
				}
			}
		}
		want := replace(text, spans)
		if got := set.Text(text); got != want {
			t.Fatalf("Text: got %q, want %q", got, want)
		}
		var got []byte
		stream, emit := set.Stream(), func(b []byte) { got = append(got, b...) }
		for piece := range slices.Chunk([]byte(text), int(size)+1) {
			stream.Write(piece, emit)
		}
		if stream.Flush(emit); string(got) != want {
			t.Fatalf("Stream: got %q, want %q", got, want)
		}
	})
}

// The length of the shortest secret decides the distance between the samples.
func TestSecretIsFoundAtEveryPosition(t *testing.T) {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	for length := MinLength; length <= maxStride+gramBytes; length++ {
		set := New([]string{letters[:length]})
		for position := range 4*maxStride + 1 {
			for _, following := range []int{0, 1, 300} {
				before, after := strings.Repeat(".", position), strings.Repeat(".", following)
				if got := set.Text(before + letters[:length] + after); got != before+Marker+after {
					t.Fatalf("a secret of %d bytes at %d, followed by %d bytes: %s", length, position, following, got)
				}
			}
		}
	}
}
