package api

import (
	"errors"
)

// Reasons of errors. A reason distinguishes errors that have the same code.
const (
	// ReasonUnknownField means that the agent does not know the field of the request that the subject names.
	ReasonUnknownField = "unknown_field"
	// ReasonUnknownRoute means that the agent has no such route.
	ReasonUnknownRoute = "unknown_route"
	// ReasonMissingParam means that the required parameter that the subject names has no value.
	ReasonMissingParam = "missing_param"
	// ReasonKeyReused means that the idempotency key belongs to a different request.
	ReasonKeyReused = "key_reused"
	// ReasonSecured means that TLS is required because the cluster is secured.
	ReasonSecured = "secured"
	// ReasonNoCluster means that there is no leader because the agent has not joined or formed a cluster yet.
	ReasonNoCluster = "no_cluster"
	// ReasonArchiveGap means that another server may have the run, because this server's archive is incomplete before the
	// time that the subject gives.
	ReasonArchiveGap = "archive_gap"
	// ReasonNeedsAnswer means that a retry was refused because of doubts. The plan of the retry has the question.
	ReasonNeedsAnswer = "needs_answer"
)

// ErrorReason returns the reason and the subject of the StatusError in err's chain. Both may be empty.
func ErrorReason(err error) (reason, subject string) {
	status, ok := errors.AsType[*StatusError](err)
	if !ok {
		return "", ""
	}
	return status.Reason, status.Subject
}
