package mask

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/input"
)

// Forms returns the distinct forms in which a program may print a secret: the secret itself, each of its lines, and
// its URL, JSON, HTML, shell and base64 encodings. Encodings are not combined, so their number does not depend on the
// secret. Forms returns nil for a secret shorter than [MinLength].
func Forms(secret string) []string {
	trimmed := strings.TrimSpace(input.Decode(secret))
	if len(trimmed) < MinLength {
		return nil
	}
	forms := slices.Concat([]string{trimmed}, urlForms(trimmed), quotedForms(trimmed), htmlForms(trimmed), shellForms(trimmed), base64Forms(trimmed))
	if trimmed != secret {
		forms = append(forms, base64Forms(secret)...)
	}
	for line := range strings.Lines(trimmed) {
		forms = append(forms, strings.TrimSpace(line))
	}
	forms = slices.DeleteFunc(forms, func(form string) bool { return len(form) < MinLength })
	slices.Sort(forms)
	return slices.Compact(forms)
}

// urlForms covers the encoders of queries, paths and passwords, which differ in the characters that they keep.
func urlForms(s string) []string {
	query := url.QueryEscape(s)
	strict := strings.ReplaceAll(query, "+", "%20")
	javaScript := strings.NewReplacer("%21", "!", "%27", "'", "%28", "(", "%29", ")", "%2A", "*").Replace(strict)
	php := strings.ReplaceAll(query, "~", "%7E")
	webForm := strings.ReplaceAll(php, "%2A", "*") // also Java's URLEncoder
	return []string{
		query, strict, javaScript, php, webForm, strings.ReplaceAll(strict, "%2F", "/"), lowerEscapes(query), lowerEscapes(strict),
		url.PathEscape(s), (&url.URL{Path: s}).EscapedPath(), url.User(s).String(),
	}
}

// lowerEscapes writes the percent escapes of an encoded string in lower case, as curl does.
func lowerEscapes(s string) string {
	b := []byte(s)
	for i := 0; i+2 < len(b); i++ {
		if b[i] == '%' {
			b[i+1] |= 'a' - 'A' // digits already have this bit
			b[i+2] |= 'a' - 'A'
		}
	}
	return string(b)
}

// quotedForms covers the JSON encoders of common languages, and the quoting in rota's own errors.
func quotedForms(s string) []string {
	var plain strings.Builder
	encoder := json.NewEncoder(&plain)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(s) // a string can always be encoded
	forHTML, _ := json.Marshal(s)
	minimal := unquoted(strings.TrimSpace(plain.String()))
	ascii := escapeNonASCII(minimal)
	return []string{minimal, ascii, strings.ReplaceAll(ascii, "/", `\/`), unquoted(string(forHTML)), unquoted(strconv.Quote(s))}
}

func unquoted(quoted string) string { return quoted[1 : len(quoted)-1] }

func escapeNonASCII(s string) string {
	var b strings.Builder
	for _, r := range s {
		if r < utf8.RuneSelf {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}

// htmlForms covers the HTML and XML encoders of common languages, which differ in how they write quotation marks.
func htmlForms(s string) (forms []string) {
	text := strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(s)
	for _, replacements := range [][]string{
		{},                                         // XML text
		{`"`, "&quot;"},                            // XML attributes
		{`"`, "&quot;", "'", "&apos;"},             // XML, jq
		{`"`, "&quot;", "'", "&#x27;"},             // Python
		{`"`, "&quot;", "'", "&#039;"},             // PHP
		{`"`, "&quot;", "'", "&#39;"},              // Ruby, Perl
		{`"`, "&#34;", "'", "&#39;"},               // Go, Jinja
		{`"`, "&#34;", "'", "&#39;", "+", "&#43;"}, // Go's html/template
	} {
		forms = append(forms, strings.NewReplacer(replacements...).Replace(text))
	}
	return forms
}

// shellForms covers the ways in which a value is quoted for a shell, without the enclosing quotation marks.
func shellForms(s string) []string {
	dollarQuoted := strings.NewReplacer(`\`, `\\`, "'", `\'`, "\n", `\n`, "\r", `\r`, "\t", `\t`).Replace(s)
	backslashed := backslashBefore(s, " !\"$&'()*,;<>?[\\]^`{|}")
	return []string{
		strings.ReplaceAll(s, "'", `'\''`),                                 // bash -x
		strings.ReplaceAll(s, "'", `'"'"'`),                                // Python's shlex.quote
		backslashBefore(s, "\"$\\`"),                                       // export -p
		strings.NewReplacer("=~", `=\~`, ":~", `:\~`).Replace(backslashed), // printf %q
		dollarQuoted,                // $'...', and also a string that Python or Node.js prints in single quotes
		octalNonASCII(dollarQuoted), // $'...' in the C locale
	}
}

// backslashBefore escapes the given ASCII characters.
func backslashBefore(s, special string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		if strings.IndexByte(special, c) >= 0 {
			b.WriteByte('\\')
		}
		b.WriteByte(c)
	}
	return b.String()
}

func octalNonASCII(s string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		if c < utf8.RuneSelf {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, `\%03o`, c)
		}
	}
	return b.String()
}

// base64Forms covers a secret that is encoded alone, and one that is part of a longer input such as "user:secret". In
// the second case the encoding depends on the secret's offset modulo 3, and the first and last characters also depend
// on the neighboring bytes.
func base64Forms(s string) []string {
	alone := base64.StdEncoding.EncodeToString([]byte(s))
	forms := []string{alone}
	for offset := range 3 {
		encoded := base64.StdEncoding.EncodeToString(append(make([]byte, offset), s...))
		forms = append(forms, encoded[(offset*8+5)/6:(offset+len(s))*8/6])
	}
	urlSafe := strings.NewReplacer("+", "-", "/", "_")
	for _, form := range forms {
		forms = append(forms, urlSafe.Replace(form))
	}
	return append(forms, wrapped(forms[1], 64), wrapped(forms[1], 76)) // as openssl and base64 print it
}

func wrapped(s string, width int) string {
	var b strings.Builder
	for ; len(s) > width; s = s[width:] {
		b.WriteString(s[:width] + "\n")
	}
	return b.String() + s
}
