package cluster

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/test/cluster/record"
)

// Life summarizes the records of one process. It is most useful for the tasks of [Records.Watched].
type Life struct {
	// Begin is the first record of the process.
	Begin record.Record
	// Last is the time of its latest record.
	Last time.Time
	// LongestGap is the longest time between two consecutive records.
	LongestGap time.Duration
}

func (l Life) String() string {
	return fmt.Sprintf("attempt %d on %s from %s to %s, with gaps of up to %s", l.Begin.Attempt, l.Begin.Node,
		l.Begin.At.Format(time.StampMilli), l.Last.Format(time.StampMilli), l.LongestGap.Round(time.Millisecond))
}

// Lives returns the processes of each run ID, in the order in which they began.
func Lives(records []record.Record) map[string][]Life {
	lives := map[string][]Life{}
	for _, r := range records {
		if r.Event == record.Begin {
			lives[r.Run] = append(lives[r.Run], Life{Begin: r, Last: r.At})
			continue
		}
		for i := range lives[r.Run] {
			life := &lives[r.Run][i]
			if life.Begin.Fence == r.Fence && life.Begin.Node == r.Node && life.Begin.PID == r.PID {
				life.LongestGap = max(life.LongestGap, r.At.Sub(life.Last))
				life.Last = r.At
			}
		}
	}
	return lives
}
