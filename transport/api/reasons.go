package api

import (
	"errors"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Reasons of errors. A reason distinguishes errors that have the same code.
const (
	// ReasonUnknownField means that the agent does not know the field of the request that the subject names.
	ReasonUnknownField = "unknown_field"
	// ReasonUnknownRoute means that the agent has no such route.
	ReasonUnknownRoute = "unknown_route"
	// ReasonMissingParam means that the required parameter that the subject names has no value.
	ReasonMissingParam = "missing_param"
	// ReasonSecured means that TLS is required because the cluster is secured.
	ReasonSecured = "secured"
)

// ErrorReason returns the reason and the subject of the StatusError in err's chain. Both may be empty.
func ErrorReason(err error) (reason, subject string) {
	status, ok := errors.AsType[*StatusError](err)
	if !ok {
		return "", ""
	}
	for _, older := range olderMessages {
		if status.Reason != "" || status.Code != older.code {
			continue
		}
		if match := older.message().FindStringSubmatch(status.Message); match != nil {
			return older.reason, strings.Join(match[1:], "")
		}
	}
	return status.Reason, status.Subject
}

// olderMessages recognizes the errors of released agents, which send no reason. A group captures the subject.
var olderMessages = []struct {
	code, reason string
	message      lazyregexp.Regexp
}{
	{CodeBadRequest, ReasonUnknownField, lazyregexp.New(`unknown field "([^"]*)"`)},
	{CodeNotFound, ReasonUnknownRoute, lazyregexp.New(`there is no path /v1/`)},
	{CodeInvalid, ReasonMissingParam, lazyregexp.New(`param "([^"]+)" of job \S+ has no default and must be given`)},
	{CodeTLSRequired, ReasonSecured, lazyregexp.New(`cluster is secured`)},
}

func isUnknownField(err error, name string) bool {
	reason, subject := ErrorReason(err)
	return reason == ReasonUnknownField && subject == name
}
