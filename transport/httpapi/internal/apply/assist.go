package apply

import (
	"net/http"

	"github.com/rota-scheduler/rota/scheduling/language/jobedit"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxAssistBytes bounds the body of a request for help. It is lower than the limit of a job file, because an editor
// sends the whole file for each word that is typed.
const maxAssistBytes = 1 << 20

// Assist serves POST /v1/assist. It reads only the request, and needs no leader.
func (a *API) Assist(w http.ResponseWriter, r *http.Request) error {
	var body api.AssistRequest
	r.Body = http.MaxBytesReader(w, r.Body, maxAssistBytes)
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	assist := completeWord
	if body.Describe {
		assist = describeWord
	}
	var result api.Assistance
	if err := a.Parsing(r, func() { result = assist(body.Before+body.After, len(body.Before)) }); err != nil {
		return err
	}
	return respond.JSON(w, http.StatusOK, result)
}

func completeWord(text string, cursor int) api.Assistance {
	start, items, more := jobedit.Complete(text, cursor, nil)
	result := api.Assistance{Prefix: text[start:cursor], Truncated: more}
	for _, item := range items {
		result.Completions = append(result.Completions, api.Completion{Label: item.Label, Insert: item.Insert, Help: wordHelp(item.About)})
	}
	return result
}

func describeWord(text string, cursor int) api.Assistance {
	start, end, about := jobedit.Help(text, cursor)
	return api.Assistance{Prefix: text[start:cursor], Suffix: text[cursor:end], Help: wordHelp(about)}
}

func wordHelp(e *joblang.Entry) *api.WordHelp {
	if e == nil {
		return nil
	}
	help := &api.WordHelp{Path: e.Path(), Summary: e.Summary, Example: e.Example}
	for _, fact := range e.Facts() {
		help.Facts = append(help.Facts, api.WordFact(fact))
	}
	return help
}
