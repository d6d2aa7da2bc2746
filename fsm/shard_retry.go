package fsm

import (
	"encoding/binary"
	"fmt"
	"hash/fnv"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// retry puts a failed shard back for another try, if its task allows one, and
// reports whether it did. The instant is decided here, so that it survives the
// leader; the jitter is a hash, so that every replica comes to the same one.
func retry(c *change, old *model.Shard, task *model.Task, at model.Time) bool {
	if task == nil || old.Tries+1 >= task.Retry.Attempts {
		return false
	}
	s := *old // what is in the store must not change: its indexes are made of it
	s.Tries, s.FailedStarts = s.Tries+1, 0
	s.Reason = fmt.Sprintf("try %d of %d after %s", s.Tries+1, task.Retry.Attempts, s.Current.Failure())
	s.NotBefore = at.Add(retryDelay(task.Retry, s.Tries, jitterOf(&s)))
	s.Line = model.PlaceInLine(s.NotBefore, c.Priority(c.Spec(c.Run(s.RunID))))
	endAttempt(&s)
	s.State, s.Why = model.ShardPending, ""
	if task.OnlyWaits() && !s.Opener {
		s.Wait = &model.Wait{Kind: model.WaitRetry, Until: s.NotBefore}
	}
	requeue(c, &s)
	notifyAttempt(c, model.EventRetry, &s, s.LastAttempt(), s.Reason, at)
	return true
}

// retryDelay returns the pause before the n-th retry. jitter (0 to 255) shortens it by up to a quarter.
func retryDelay(r model.Retry, n int, jitter byte) model.Duration {
	d := r.Delay(n)
	return d - d/4*model.Duration(jitter)/255
}

func jitterOf(s *model.Shard) byte {
	h := fnv.New32a()
	h.Write(rowkey.Shard(s.RunID, s.Task, s.Index))
	var n [8]byte
	binary.BigEndian.PutUint64(n[:], uint64(s.Tries))
	h.Write(n[:])
	return byte(h.Sum32())
}
