package report

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api/glossary"
)

// locale maps English format strings to their translations. The nil locale is English.
type locale map[string]string

// chinese holds all Simplified Chinese messages. They use the terms of package glossary.
var chinese = func() locale {
	all := maps.Clone(chineseHealth)
	maps.Copy(all, chineseProblems)
	maps.Copy(all, chineseWhy)
	return all
}()

// durationText is a duration that has already been formatted. A locale translates its units.
type durationText string

// localeOf returns the locale for the value of a lang parameter.
func localeOf(language string) locale {
	if language == "zh" {
		return chinese
	}
	return nil
}

// format translates a format string.
func (l locale) format(english string) string { return cmp.Or(l[english], english) }

// text translates a format string and fills it in. The format must be a string literal, so that a test can check that
// it has a translation.
func (l locale) text(format string, args ...any) string {
	if l == nil {
		return fmt.Sprintf(format, args...)
	}
	values := make([]any, len(args))
	for i, arg := range args {
		switch arg.(type) {
		case time.Duration, model.Duration, durationText:
			values[i] = chineseUnits.Replace(fmt.Sprint(arg))
		default:
			values[i] = arg
		}
	}
	return fmt.Sprintf(l.format(format), values...)
}

// word translates a state, a reason or a trigger. It returns an unknown word unchanged.
func (l locale) word(english string) string {
	if l == nil {
		return english
	}
	return cmp.Or(chineseWords[english], glossary.Chinese()[english], english)
}

var chineseUnits = strings.NewReplacer("ms", "毫秒", "µs", "微秒", "ns", "纳秒", "d", "天", "h", "小时", "m", "分", "s", "秒")

func (h *Health) locale() locale { return localeOf(h.Language) }

func (h *Health) format(english string) string { return h.locale().format(english) }

func (h *Health) text(format string, args ...any) string { return h.locale().text(format, args...) }

// introduce returns a message that exists only in English. In another language, a translated summary precedes it.
func (h *Health) introduce(summary, english string) string {
	if h.locale() == nil {
		return english
	}
	return summary + h.text(": ") + english
}

// withCause appends the text of a cause, which may be nil, to an English message. Causes have only English texts, so in
// another language the client describes the cause from its fields.
func (h *Health) withCause(message string, cause *model.Cause) string {
	if cause == nil || h.locale() != nil {
		return message
	}
	return message + ": " + cause.Text
}
