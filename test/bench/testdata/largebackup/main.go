// Command largebackup writes the backup of a large state to a file. The benchmarks compile it in the source tree of
// the previous release, which cannot read the backups of this tree.
package main

import (
	"bufio"
	"errors"
	"flag"
	"log"
	"os"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// reporter has the methods of testing.TB that fsmtest.Large calls.
type reporter struct{ testing.TB }

func (reporter) Helper()           {}
func (reporter) Fatal(args ...any) { log.Fatal(args...) }

func main() {
	var size fsmtest.Size
	flag.IntVar(&size.Jobs, "jobs", 1, "number of daily jobs")
	flag.IntVar(&size.Days, "days", 1, "number of outcomes of each job")
	flag.IntVar(&size.Runs, "runs", 1, "number of runs of each job")
	flag.Parse()
	file, err := os.Create(flag.Arg(0))
	if err != nil {
		log.Fatal(err)
	}
	w, now := bufio.NewWriter(file), model.At(time.Now())
	err = fsmtest.Large(reporter{}, size, now).Read().WriteBackup(w, fsm.BackupHeader{CreatedAt: now})
	if err := errors.Join(err, w.Flush(), file.Close()); err != nil {
		log.Fatal(err)
	}
}
