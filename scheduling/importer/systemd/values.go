package systemd

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	unitname "github.com/coreos/go-systemd/v22/unit"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// word is one of a command line or a list. raw is how it was written.
type word struct{ text, raw string }

// split cuts a value into words by the quoting of systemd.syntax(7). An unknown escape stays as it is.
func split(value string) (words []word, err error) {
	for value = strings.TrimLeft(value, " \t\n"); value != ""; value = strings.TrimLeft(value, " \t\n") {
		var b strings.Builder
		var quote byte
		rest := value
		for rest != "" && (quote != 0 || !strings.Contains(" \t\n", rest[:1])) {
			switch c := rest[0]; {
			case c == '\\' && len(rest) > 1:
				rest = unescape(&b, rest)
				continue
			case quote == 0 && (c == '"' || c == '\''):
				quote = c
			case c == quote:
				quote = 0
			default:
				b.WriteByte(c)
			}
			rest = rest[1:]
		}
		if quote != 0 {
			return nil, errors.New("a closing quote is missing")
		}
		words, value = append(words, word{b.String(), value[:len(value)-len(rest)]}), rest
	}
	return words, nil
}

// unescape writes what the escape at the beginning of a text stands for, and returns the rest.
func unescape(b *strings.Builder, text string) string {
	if i := strings.IndexByte(`s"'`, text[1]); i >= 0 {
		b.WriteByte(` "'`[i])
		return text[2:]
	}
	r, multibyte, rest, err := strconv.UnquoteChar(text, 0)
	switch {
	case err != nil:
		b.WriteString(text[:2])
		return text[2:]
	case multibyte:
		b.WriteRune(r)
	default:
		b.WriteByte(byte(r))
	}
	return rest
}

var specifier = lazyregexp.New(`%[A-Za-z%]`)

// systemSpecifiers have one value for all units of the system.
var systemSpecifiers = map[byte]string{'t': "/run", 'S': "/var/lib", 'C': "/var/cache", 'L': "/var/log", 'E': "/etc", 'T': "/tmp", 'V': "/var/tmp"}

// specify fills in the specifiers of a text in a setting. Others than those of the unit's name and of the system's folders pause the job.
func (r *reader) specify(u *unit, s setting, text string) string {
	stem := strings.TrimSuffix(u.name, path.Ext(u.name))
	prefix, instance, _ := strings.Cut(stem, "@")
	return r.job.Expand(text, specifier(), func(match string) (draft.Text, bool) {
		value, known := map[byte]string{
			'%': "%", 'n': u.name, 'N': stem, 'p': prefix, 'P': unitname.UnitNameUnescape(prefix), 'i': instance, 'I': unitname.UnitNameUnescape(instance),
			'f': "/" + strings.TrimPrefix(unitname.UnitNameUnescape(cmp.Or(instance, prefix)), "/"),
		}[match[1]]
		if !known && r.opt.User == "" {
			value, known = systemSpecifiers[match[1]]
		}
		if !known {
			s.note(r.job, draft.Paused, "the specifier %s in %s is not supported: replace it with its value", match, s.key)
		}
		return draft.Plain(value), known
	})[0]
}

var (
	durationPart  = lazyregexp.New(`^\s*(\d+(?:\.\d+)?)\s*([a-zA-Zµ]*)`)
	durationUnits = map[string]time.Duration{
		"us usec µs": time.Microsecond, "ms msec": time.Millisecond, " s sec second seconds": time.Second, "m min minute minutes": time.Minute,
		"h hr hour hours": time.Hour, "d day days": 24 * time.Hour, "w week weeks": 7 * 24 * time.Hour,
		"M month months": 2629800 * time.Second, "y year years": 31557600 * time.Second,
	}
)

// duration reads a length of time. It is 0 for a setting that is missing or infinite, and with a note for one that cannot be read.
func (r *reader) duration(s setting) time.Duration {
	total := 0.0
	for rest := strings.TrimPrefix(s.value, "infinity"); rest != ""; {
		m, unit := durationPart().FindStringSubmatch(rest), time.Duration(0)
		for names, length := range durationUnits {
			if m != nil && slices.Contains(strings.Split(names, " "), m[2]) {
				unit = length
			}
		}
		if unit == 0 {
			s.note(r.job, draft.Paused, "%s=%s is not a valid duration: set the value in the job", s.key, s.value)
			return 0
		}
		n, _ := strconv.ParseFloat(m[1], 64) // too many digits make it infinite
		total, rest = total+n*float64(unit), rest[len(m[0]):]
	}
	return time.Duration(min(total, float64(model.MaxDuration)))
}

// amount reads a number with a suffix from K to T, each 1024 of the one before, or else with the given one.
// What is relative to the machine is noted.
func (r *reader) amount(s setting, suffix string) float64 {
	if s.value == "" || s.value == "infinity" {
		return 0
	}
	text, factor := strings.TrimSuffix(s.value, suffix), 1.0
	if i := strings.IndexByte("KMGT", s.value[len(s.value)-1]); i >= 0 {
		text, factor = s.value[:len(s.value)-1], float64(int64(1024)<<(10*i))
	}
	n, err := strconv.ParseFloat(text, 64)
	if err != nil || !(n >= 0 && n*factor < 1<<60) {
		s.note(r.job, draft.Partial, "%s=%s was not imported: set the limit in the task, as an absolute amount", s.key, s.value)
		return 0
	}
	return n * factor
}
