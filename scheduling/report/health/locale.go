package health

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
)

func (h *Health) locale() translation.Locale { return translation.LocaleOf(h.Language) }

func (h *Health) format(english string) string { return h.locale().Format(english) }

func (h *Health) text(format string, args ...any) string { return h.locale().Text(format, args...) }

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
