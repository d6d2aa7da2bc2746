package input

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"time"
	"unicode"
)

// DurationForm says how durations are written.
const DurationForm = `a number with a unit, such as "30s", "10m", "1h30m" or "2d"; the units are ns, us, ms, s, m, h, d (24 hours) and w (7 days)`

// longUnits are the units that package time does not know, in hours.
var longUnits = map[byte]int64{'d': 24, 'w': 7 * 24}

var errDuration = errors.New("not a duration")

// Duration reads a duration as time.ParseDuration does, and also days of 24 hours and
// weeks of 7 days, alone or with other units: "2d", "1w2d", "1d12h30m". Its error
// quotes the text and says what to write.
func Duration(s string) (time.Duration, error) {
	d, err := parseDuration(s)
	if err == nil {
		return d, nil
	}
	quoted := s
	if len(quoted) > 64 {
		quoted = quoted[:64] + "…"
	}
	if meant := likely(s); meant != "" {
		return 0, fmt.Errorf("%q is not a duration: write %q", quoted, meant)
	}
	return 0, fmt.Errorf("%q is not a duration: use %s", quoted, DurationForm)
}

// likely returns the duration that a text was probably meant to be, or "".
func likely(s string) string {
	plain := strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || IsBlank(r) {
			return -1
		}
		if plain := plainSign(r); plain != 0 {
			r = plain
		}
		return unicode.ToLower(r)
	}, s)
	if strings.Trim(plain, "0123456789.") == "" {
		plain += "s"
	}
	if _, err := parseDuration(plain); err != nil || len(plain) > 64 {
		return ""
	}
	return plain
}

// parseDuration reads a duration piece by piece, each a number and its unit.
func parseDuration(s string) (time.Duration, error) {
	if !strings.ContainsAny(s, "dw") {
		return time.ParseDuration(s)
	}
	rest, negative := strings.CutPrefix(s, "-")
	if !negative {
		rest = strings.TrimPrefix(rest, "+")
	}
	if rest == "" || rest[0] == '-' || rest[0] == '+' {
		return 0, errDuration
	}
	var sum time.Duration
	for rest != "" {
		piece := rest[:pieceLen(rest)]
		rest = rest[len(piece):]
		d, err := parsePiece(piece)
		if err != nil {
			return 0, err
		}
		if sum > math.MaxInt64-d {
			return 0, errDuration
		}
		sum += d
	}
	if negative {
		return -sum, nil
	}
	return sum, nil
}

// pieceLen returns the length of the number and the unit that s begins with.
func pieceLen(s string) int {
	const number = "0123456789."
	unit := len(s) - len(strings.TrimLeft(s, number))
	if end := strings.IndexAny(s[unit:], number); end >= 0 {
		return unit + end
	}
	return len(s)
}

func parsePiece(piece string) (time.Duration, error) {
	last := len(piece) - 1
	if '0' <= piece[last] && piece[last] <= '9' {
		return 0, errDuration // which package time accepts if it is zero
	}
	hours, long := longUnits[piece[last]]
	if !long {
		return time.ParseDuration(piece)
	}
	d, err := time.ParseDuration(piece[:last] + "h")
	if err != nil || d > math.MaxInt64/time.Duration(hours) {
		return 0, errDuration
	}
	return d * time.Duration(hours), nil
}

// DurationFlag is the value of a command-line flag that is a duration. It is a
// pflag.Value.
type DurationFlag time.Duration

// Set reads a duration as Duration does.
func (f *DurationFlag) Set(s string) error {
	d, err := Duration(s)
	if err == nil {
		*f = DurationFlag(d)
	}
	return err
}

// String returns 0 for zero, which usage texts take for no default.
func (f *DurationFlag) String() string {
	if *f == 0 {
		return "0"
	}
	return time.Duration(*f).String()
}

// Type names the value in usage texts.
func (*DurationFlag) Type() string { return "duration" }
