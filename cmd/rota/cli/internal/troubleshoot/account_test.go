package troubleshoot

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestAccountAsCSV(t *testing.T) {
	var out strings.Builder
	err := writeAccounts(&out, []api.JobAccount{{
		JobKey: model.JobKey{Namespace: "default", Name: "备份"}, Deleted: true, Range: model.Range{To: 1e9},
		Tally: api.Tally{Due: 28, Ran: 6, Succeeded: 1, Failed: 2, Cancelled: 3, Skipped: map[string]int{"missed": 4, "paused": 5}, Healed: 7, Waiting: 13},
	}})
	want := "namespace,job,deleted,from,to,due,ran,skipped,waiting,unaccounted,succeeded,failed,cancelled,healed," +
		"skipped_overlap,skipped_missed,skipped_paused,skipped_blackout,skipped_superseded,skipped_restored,skipped_calendar,skipped_shadow," +
		"other_runs,other_succeeded,other_failed,other_cancelled\n" +
		"default,备份,true,,1970-01-01T00:00:01Z,28,6,9,13,0,1,2,3,7,0,4,5,0,0,0,0,0,0,0,0,0\n"
	if err != nil || out.String() != want {
		t.Errorf("%s%v", &out, err)
	}
}
