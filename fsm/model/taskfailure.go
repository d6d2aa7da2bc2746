package model

// MaxOtherFailures is the number of further failed tasks that a run describes.
const MaxOtherFailures = 7

// TaskFailure describes why one task of a run has failed.
type TaskFailure struct {
	// Failure explains why the task failed.
	Failure *Cause `codec:"f" json:"failure,omitempty"`
	// ErrorLine is the error_line of the attempt that has made the task fail.
	ErrorLine string `codec:"el,omitempty" json:"error_line,omitempty"`
}

// Failures returns the failure that has made the run fail, followed by those of its other failed tasks.
func (r *Run) Failures() []TaskFailure {
	return append([]TaskFailure{{Failure: r.Failure, ErrorLine: r.ErrorLine}}, r.OtherFailures...)
}

// ClearFailure removes the description of why the run did not succeed.
func (r *Run) ClearFailure() {
	r.Failure, r.ErrorLine, r.OtherFailures, r.OmittedFailures = nil, "", nil, 0
}
