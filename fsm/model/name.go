package model

import (
	"fmt"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Names are letters and digits of every script since log format 3, and were ASCII before.
// Which characters are letters is asked where a name enters the cluster, and never by
// Apply: Unicode's tables change with the version of Go, and replicas would differ.

// MaxNameLength is the maximum length of a name, in bytes of UTF-8.
const MaxNameLength = 128

var loggedForm = lazyregexp.New(`^[A-Za-z0-9\x{80}-\x{10FFFF}][A-Za-z0-9._\x{80}-\x{10FFFF}-]*$`)

// CheckName checks that s is a valid name for a new job, task, pool, node or namespace. Apply must not call it.
func CheckName(s string) error {
	if err := input.CheckName(s, MaxNameLength); err != nil {
		return Reason("invalid_name").Errorf("%w: name %q: %w", ErrInvalid, s, err)
	}
	return nil
}

// CheckID checks that s is a valid ID of a run or a node. The same rule applies to names in the first log formats.
func CheckID(s string) error {
	if len(s) > MaxNameLength || !isID(s) {
		return fmt.Errorf("%w: name %q: want 1 to %d letters, digits, '.', '_' or '-', beginning with a letter or digit",
			ErrInvalid, s, MaxNameLength)
	}
	return nil
}

// isID reports whether s is an ASCII letter or digit, followed by any number of those and of '.', '_' and '-'. Apply
// checks the ID of every new run, and a regular expression takes ten times as long.
func isID(s string) bool {
	for i, c := range []byte(s) {
		alphanumeric := 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
		if !alphanumeric && (i == 0 || c != '.' && c != '_' && c != '-') {
			return false
		}
	}
	return s != ""
}

// CheckLoggedName checks a name in a log entry. Characters outside ASCII only have to be valid UTF-8.
func CheckLoggedName(s string) error {
	if len(s) > MaxNameLength || !isID(s) && (!utf8.ValidString(s) || !loggedForm().MatchString(s)) {
		return fmt.Errorf("%w: name %q: want 1 to %d bytes: letters and digits of any script, '.', '_' or '-', beginning with a letter or digit",
			ErrInvalid, s, MaxNameLength)
	}
	return nil
}

// CheckName rejects a name that the cluster's log format does not support yet.
func (s *Settings) CheckName(name string) error {
	if s.Supports(FeatureUnicodeNames) || isASCII(name) {
		return nil
	}
	return fmt.Errorf("name %q: %w: it needs log format %d, the cluster writes %d", name, ErrFormat, FeatureUnicodeNames.Format(), s.Format)
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}
