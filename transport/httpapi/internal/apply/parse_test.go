package apply

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

//rota:suite long
func TestServerAcceptsAJobWithTheMostTasks(t *testing.T) {
	args := strings.Repeat(`"a",`, 12) + `"` + strings.Repeat("1a-", 15) + `"` // the estimate counts 1a as two tokens
	text := []byte("job \"a\" {\n")
	for i := range model.MaxTasks {
		text = fmt.Appendf(text, "task \"t%d\" {\ncommand = \"x\"\nargs = [%s]\n}\n", i, args)
	}
	if _, problems := parseFile(fsm.NewStore(nil).Read(), "a.hcl", append(text, '}'), ""); len(problems) > 0 {
		t.Errorf("%+v", problems)
	}
}

// TestVariablesOfARequest: a request has no flags that could give them values.
func TestVariablesOfARequest(t *testing.T) {
	_, problems := parseFile(nil, "j", []byte(`variable "v" {}`), "")
	if len(problems) != 1 || !strings.Contains(problems[0].Detail, "a request cannot give it a value") {
		t.Errorf("got %+v", problems)
	}
}
