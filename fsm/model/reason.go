package model

import "fmt"

// Reason names why a request was refused, so that a client can describe an error in another language without reading its
// message. Write a reason as a literal, such as Reason("token_exists").Errorf(...): a test finds these calls, and checks
// that each reason has a Chinese sentence.
type Reason string

// maxReasonValue bounds a value of a reason, in bytes.
const maxReasonValue = 300

// ReasonError is an error with a reason. Its message is that of the error that it wraps.
type ReasonError struct {
	error
	Reason Reason
	// Values are the names and numbers that a sentence for the reason can mention.
	Values []string
}

// Unwrap returns the error without its reason.
func (e *ReasonError) Unwrap() error { return e.error }

// Wrap adds the reason and its values to an error. It omits values that are errors.
func (r Reason) Wrap(err error, values ...any) error {
	wrapped := &ReasonError{error: err, Reason: r}
	for _, value := range values {
		if _, isError := value.(error); !isError {
			wrapped.Values = append(wrapped.Values, ClipWhole(fmt.Sprint(value), maxReasonValue))
		}
	}
	return wrapped
}

// Errorf is like [fmt.Errorf], and uses its arguments as the values of the reason.
func (r Reason) Errorf(format string, args ...any) error {
	return r.Wrap(fmt.Errorf(format, args...), args...)
}
