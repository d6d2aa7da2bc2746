package nodeerrors

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of a report.
const (
	// serverLimit and workerLimit are the numbers of errors of each kind. A cluster may have thousands of workers.
	serverLimit = 50
	workerLimit = 5
	// maxText bounds the text of an error, and maxField each of its other strings, in bytes.
	maxText  = 512
	maxField = 256
)

// workerKinds are the kinds of errors that can occur on a worker.
var workerKinds = []string{model.NodeErrorPathTrigger, model.NodeErrorBootTrigger, model.NodeErrorReload, model.NodeErrorSetting, model.NodeErrorStorage}

// OfServer returns the report of a server, or nil if there is nothing to report. It may modify errs.
func OfServer(v *fsm.View, errs []model.NodeError, expiries []model.Validity) *model.NodeFindings {
	errs = slices.DeleteFunc(errs, func(e model.NodeError) bool { return isIrrelevant(v, &e) })
	return findingsOf(bounded(errs, serverLimit), expiries)
}

// OfWorker returns the report of a worker, or nil. It may modify errs. A relay also applies it to the errors that it
// receives, because workers are not trusted.
func OfWorker(errs []model.NodeError) *model.NodeFindings {
	errs = slices.DeleteFunc(errs, func(e model.NodeError) bool { return !slices.Contains(workerKinds, e.Kind) })
	return findingsOf(bounded(errs, workerLimit), nil)
}

// Accepted returns the part of a worker's report that the leader keeps. A worker does not know which jobs are paused,
// and must not report on jobs that it may not run.
func Accepted(v *fsm.View, worker *model.Node, errs []model.NodeError) *model.NodeFindings {
	return findingsOf(slices.DeleteFunc(slices.Clone(errs), func(e model.NodeError) bool {
		return isIrrelevant(v, &e) || e.Namespace != "" && !worker.Accepts(e.Namespace)
	}), nil)
}

// isIrrelevant reports whether an error concerns a job that would not run anyway.
func isIrrelevant(v *fsm.View, e *model.NodeError) bool {
	if e.Namespace == "" && e.Job == "" {
		return false
	}
	job := v.Job(model.JobKey{Namespace: e.Namespace, Name: e.Job})
	return job == nil || job.Deleting || job.Idle()
}

func findingsOf(errs []model.NodeError, expiries []model.Validity) *model.NodeFindings {
	if len(errs)+len(expiries) == 0 {
		return nil
	}
	return &model.NodeFindings{Errors: errs, Expiries: expiries}
}

// bounded returns up to limit errors of each kind, and counts the others in More of the last one.
func bounded(errs []model.NodeError, limit int) []model.NodeError {
	var kept []model.NodeError
	counts := map[string]int{}
	for _, ranked := range inTurns(errs) {
		e := *ranked.NodeError
		e.More = min(max(e.More, 0), maxKept)
		counts[e.Kind]++
		if counts[e.Kind] > limit {
			kept[len(kept)-1].More += 1 + e.More
			continue
		}
		e.Namespace, e.Job = oneLine(e.Namespace, maxField), oneLine(e.Job, maxField)
		e.Subject, e.Text, e.Fix = oneLine(e.Subject, maxField), oneLine(e.Text, maxText), oneLine(e.Fix, maxField)
		e.AdminDetail = oneLine(e.AdminDetail, maxText)
		kept = append(kept, e)
	}
	return kept
}

// rankedError is an error with its position among those of its kind and namespace.
type rankedError struct {
	*model.NodeError
	rank int
}

// inTurns orders errors by kind. Within a kind the namespaces take turns, so that one cannot hide the errors of another.
// Older errors come first, so that a new error does not make a reported error of its namespace look fixed.
func inTurns(errs []model.NodeError) []rankedError {
	slices.SortFunc(errs, func(a, b model.NodeError) int {
		return cmp.Or(cmp.Compare(a.Since, b.Since), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Job, b.Job), cmp.Compare(a.Subject, b.Subject))
	})
	ranked, counts := make([]rankedError, len(errs)), map[[2]string]int{}
	for i := range errs {
		group := [2]string{errs[i].Kind, errs[i].Namespace}
		ranked[i] = rankedError{&errs[i], counts[group]}
		counts[group]++
	}
	slices.SortStableFunc(ranked, func(a, b rankedError) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.rank, b.rank)) })
	return ranked
}

// oneLine replaces the control characters of a text with spaces, and cuts it to limit bytes.
func oneLine(text string, limit int) string {
	return model.ClipWhole(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text), limit)
}
