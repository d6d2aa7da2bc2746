// Package translation formats the messages of the explanations, the health checks and the heals, and the values in them, in
// English or Simplified Chinese. A message without a translation stays in English.
package translation

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api/glossary"
)

// Locale maps English format strings to their translations. The nil locale is English.
type Locale map[string]string

// chinese holds all Simplified Chinese messages. They use the terms of package glossary.
var chinese = func() Locale {
	all := maps.Clone(chineseHealth)
	maps.Copy(all, chineseProblems)
	maps.Copy(all, chineseWhy)
	maps.Copy(all, chineseUndone)
	maps.Copy(all, chineseMakeUp)
	maps.Copy(all, chineseRedo)
	return all
}()

// LocaleOf returns the locale for the value of a lang parameter.
func LocaleOf(language string) Locale {
	if language == "zh" {
		return chinese
	}
	return nil
}

// Format translates a format string.
func (l Locale) Format(english string) string { return cmp.Or(l[english], english) }

// Text translates a format string and fills it in. The format must be a string literal, so that a test can check that
// it has a translation.
func (l Locale) Text(format string, args ...any) string {
	if l == nil {
		return fmt.Sprintf(format, args...)
	}
	values := make([]any, len(args))
	for i, arg := range args {
		switch arg.(type) {
		case time.Duration, model.Duration, Duration:
			values[i] = chineseUnits.Replace(fmt.Sprint(arg))
		default:
			values[i] = arg
		}
	}
	return fmt.Sprintf(l.Format(format), values...)
}

// Word translates a state, a reason or a trigger. It returns an unknown word unchanged.
func (l Locale) Word(english string) string {
	if l == nil {
		return english
	}
	return cmp.Or(chineseWords[english], glossary.Chinese()[english], english)
}

var chineseUnits = strings.NewReplacer("ms", "毫秒", "µs", "微秒", "ns", "纳秒", "d", "天", "h", "小时", "m", "分", "s", "秒")
