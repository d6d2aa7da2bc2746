package apply

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobprint"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxPrintBytes bounds the body of a request to print a job. A job file of more than 4 MiB could not be applied.
const maxPrintBytes = 4 << 20

// PrintJob serves POST /v1/print. The object need not be valid: a plan of the text reports its problems by line.
func (a *API) PrintJob(w http.ResponseWriter, r *http.Request) error {
	var body api.PrintJob
	r.Body = http.MaxBytesReader(w, r.Body, maxPrintBytes)
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if err := checkPrintable(&body.Job); err != nil {
		return err
	}
	name, draft := draftOf(&body)
	var file api.JobFile
	err := a.Parsing(r, func() {
		if body.JSON {
			file = api.JobFile{Name: name + ".json", Text: draft.DraftJSON()}
		} else {
			file = api.JobFile{Name: name + ".hcl", Text: draft.Draft()}
		}
	})
	if err != nil {
		return err
	}
	return respond.JSON(w, http.StatusOK, file)
}

// draftOf returns the name of the object of a request, and a file with that object.
func draftOf(body *api.PrintJob) (string, jobprint.File) {
	switch {
	case body.Receiver != nil:
		return body.Receiver.Name, jobprint.File{Receivers: []model.ReceiverSpec{*body.Receiver.WithEvents(body.Receiver.On)}}
	case body.Pool != nil:
		return body.Pool.Name, jobprint.File{Pools: []model.PutPool{*body.Pool}}
	case body.Calendar != nil:
		body.Calendar.Namespace = cmp.Or(body.Calendar.Namespace, model.DefaultNamespace)
		return body.Calendar.Name, jobprint.File{Calendars: []model.WorkCalendar{*body.Calendar}}
	}
	body.Job.Namespace = cmp.Or(body.Job.Namespace, model.DefaultNamespace)
	return body.Job.Name, jobprint.File{Jobs: []model.JobSpec{body.Job}}
}

// checkPrintable refuses a job that would take too much time or memory to print. Each use of an expression is replaced
// by its source, so a small job can have a very large text.
func checkPrintable(job *model.JobSpec) error {
	if len(job.Tasks) > model.MaxTasks || len(job.Notify) > model.MaxAllNotifyBlocks {
		return fmt.Errorf("%w: a job can have at most %d tasks and %d notify blocks", model.ErrTooLarge, model.MaxTasks, model.MaxAllNotifyBlocks)
	}
	size := 0
	for i := range job.Tasks {
		for _, text := range job.Tasks[i].Texts() {
			names, _ := model.References(text) // an invalid string is printed as plain text
			for _, name := range names {
				if e := job.Tasks[i].Expr(name); e != nil {
					size += len(e.Source)
				}
			}
		}
	}
	if size > maxPrintBytes {
		return fmt.Errorf("%w: the expressions of the job take more than %d bytes as HCL", model.ErrTooLarge, maxPrintBytes)
	}
	return nil
}
