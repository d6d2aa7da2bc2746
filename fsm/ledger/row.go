package ledger

import (
	"encoding/binary"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// head is what filters and sums ask of a row, so that counting unpacks none.
type head struct {
	at model.Time
	// end is where the row's body ends in its page.
	end   uint32
	class int16
	flags flags
}

type flags uint8

const (
	many flags = 1 << iota
	healed
	late
	// whole: the body is the row as a snapshot has it, less the name of its job; with many, behind its last time.
	// Without whole, see appendPlain.
	whole
)

const (
	// idTimeBytes of a run's ID are its fire time in milliseconds.
	idTimeBytes = 6
	lastBytes   = 8
)

// lastOf returns the last time that a row stands for.
func lastOf(h head, body []byte) model.Time {
	if h.flags&many == 0 {
		return h.at
	}
	return model.Time(binary.BigEndian.Uint64(body)) //nolint:gosec // it was a Time
}

// pack appends the body of a row, and returns its head, less the end.
func pack(body []byte, f *model.Fire) (head, []byte) {
	h := head{at: f.ScheduledAt, class: int16(f.Class())} //nolint:gosec // a class has 12 bits
	if f.Until > f.ScheduledAt || f.Count > 1 {
		h.flags |= many
	}
	if f.Healed > 0 {
		h.flags |= healed
	}
	if f.Late() {
		h.flags |= late
	}
	// Whatever a row has, in fields of today or later ones: the short form is taken only if all of it comes back.
	if plain, ok := appendPlain(body, f); ok && unpack(f.JobKey(), h, plain[len(body):]) == *f {
		return h, plain
	}
	h.flags |= whole
	if h.flags&many != 0 {
		body = binary.BigEndian.AppendUint64(body, uint64(f.Last())) //nolint:gosec // lastOf turns it back
	}
	nameless := *f
	nameless.Namespace, nameless.Job = "", ""
	return h, model.Append(body, &nameless)
}

// appendPlain appends what a fire has that made a run, and about which there is nothing else to say.
func appendPlain(b []byte, f *model.Fire) ([]byte, bool) {
	id, err := ulid.Parse(f.RunID)
	if err != nil {
		return b, false
	}
	b = append(b, id[idTimeBytes:]...)
	b = binary.AppendUvarint(b, f.Version)
	b = binary.AppendVarint(b, int64(f.Schedule))
	b = binary.AppendVarint(b, int64(f.StartedAt-f.ScheduledAt))
	return binary.AppendVarint(b, int64(f.EndedAt-f.StartedAt)), true
}

func unpack(job model.JobKey, h head, body []byte) model.Fire {
	if h.flags&whole != 0 {
		if h.flags&many != 0 {
			body = body[lastBytes:]
		}
		f := new(model.Fire)
		if err := model.Unmarshal(body, f); err != nil {
			panic("ledger: a row that this process encoded: " + err.Error())
		}
		f.Namespace, f.Job = job.Namespace, job.Name
		return *f
	}
	var id ulid.ULID
	_ = id.SetTime(uint64(h.at / 1e6)) //nolint:gosec // pack has compared what comes of a time that no ID can hold
	body = body[copy(id[idTimeBytes:], body):]
	version, n := binary.Uvarint(body)
	next := func() int64 {
		body = body[n:]
		var number int64
		number, n = binary.Varint(body)
		return number
	}
	class := model.Class(h.class)
	f := model.Fire{
		Namespace: job.Namespace, Job: job.Name, ScheduledAt: h.at, Version: version, RunID: id.String(),
		Outcome: class.Outcome(), Reason: class.Reason(), Result: class.Result(),
	}
	f.Schedule = int(next())
	f.StartedAt = h.at + model.Time(next())
	f.EndedAt = f.StartedAt + model.Time(next())
	return f
}
