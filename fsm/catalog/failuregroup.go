package catalog

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// FailureGroup returns the group of the failure that has made a run fail. It returns "" for a run that has not failed.
func FailureGroup(r *model.Run) string {
	if !r.IsFailure() {
		return ""
	}
	return GroupOfFailure(r, model.TaskFailure{Failure: r.Failure, ErrorLine: r.ErrorLine})
}

// isInFailureGroup reports whether any failure of a run belongs to a group.
func isInFailureGroup(r *model.Run, id string) bool {
	return slices.ContainsFunc(r.Failures(), func(f model.TaskFailure) bool { return GroupOfFailure(r, f) == id })
}

// GroupOfFailure returns an ID that the failures with the same cause have in common.
//
// Programs that exit with the same code and error line form one group, whatever their job, and so do the runs that were
// lost with the same node. Other failures say too little to be compared between jobs, so they are grouped by task.
func GroupOfFailure(r *model.Run, f model.TaskFailure) string {
	cause := cmp.Or(f.Failure, &model.Cause{})
	parts := []string{cause.Kind, strconv.Itoa(cause.ExitCode)}
	switch {
	case cause.Kind == model.CauseExit && f.ErrorLine != "":
		parts = append(parts, withoutTimesAndIDs(f.ErrorLine))
	case cause.Kind == model.CauseNodeLost && cause.Node != "":
		parts = append(parts, cause.Node)
	default:
		parts = append(parts, r.Namespace, r.Job, cause.Task)
	}
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:8])
}

// timeOrID matches the text that differs between two occurrences of the same error. It lists known forms, because any
// other number may be a port, an address or an error code, and two errors in one group would hide one of them.
var timeOrID = regexp.MustCompile(`\b(?:` + strings.Join([]string{
	`\d{4}[-/]\d\d[-/]\d\d(?:T[\d:.,]+Z?)?`,                      // a date, with or without a time
	`\d\d:\d\d:\d\d(?:[.,]\d+)?`,                                 // a time of day
	`20\d\d[01]\d[0-3]\d(?:T?\d{6}Z?)?`,                          // a date without separators
	`1\d{9}(?:\d{3})?`,                                           // Unix time
	`\d+(?:\.\d+)? ?(?:ms|milliseconds)|\d+\.\d+ ?(?:s|seconds)`, // a measured duration
	`[[:xdigit:]]{8}(?:-[[:xdigit:]]{4,12})+|[[:xdigit:]]{16,}`,  // a UUID or a hash
	`0[0-9A-Z]{25}`,                                              // the ID of a run
	`(?i:pid[ =:]+\d+)`,                                          // the ID of a process
}, "|") + `)\b`)

// withoutTimesAndIDs replaces the times and IDs in a line with a placeholder.
func withoutTimesAndIDs(line string) string {
	if !strings.ContainsAny(line, "0123456789") {
		return line
	}
	// An underscore is no word boundary for the expression, but separates the parts of many file names.
	return timeOrID.ReplaceAllLiteralString(strings.ReplaceAll(line, "_", "\x01"), "\x02")
}
