package ledger

import (
	"encoding/binary"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// kind is the class of a row in its low 12 bits, and flags. With the time it is all that filters and sums ask
// for, so that counting unpacks no row.
type kind uint16

const classBits = 12

func (k kind) class() model.Class { return model.Class(k & (1<<classBits - 1)) }

const (
	many kind = 1 << (classBits + iota)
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

// lastOf returns the last time of a row that stands for many.
func lastOf(body []byte) model.Time {
	return model.Time(binary.BigEndian.Uint64(body)) //nolint:gosec // it was a Time
}

// pack appends the body of a row, and returns its kind.
func pack(body []byte, f *model.Fire) (kind, []byte) {
	k := kind(f.Class()) //nolint:gosec // it has classBits
	if f.Until > f.ScheduledAt || f.Count > 1 {
		k |= many
	}
	if f.Healed > 0 {
		k |= healed
	}
	if f.Late() {
		k |= late
	}
	// Whatever a row has, in fields of today or later ones: the short form is taken only if all of it comes back.
	if plain, ok := appendPlain(body, f); ok && unpack(f.JobKey(), f.ScheduledAt, k, plain[len(body):]) == *f {
		return k, plain
	}
	k |= whole
	if k&many != 0 {
		body = binary.BigEndian.AppendUint64(body, uint64(f.Last())) //nolint:gosec // lastOf turns it back
	}
	nameless := *f
	nameless.Namespace, nameless.Job = "", ""
	return k, model.Append(body, &nameless)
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

func unpack(job model.JobKey, at model.Time, k kind, body []byte) model.Fire {
	if k&whole != 0 {
		if k&many != 0 {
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
	_ = id.SetTime(uint64(at / 1e6)) //nolint:gosec // if no ID can hold the time, pack has stored the row whole
	body = body[copy(id[idTimeBytes:], body):]
	version, n := binary.Uvarint(body)
	next := func() int64 {
		body = body[n:]
		var number int64
		number, n = binary.Varint(body)
		return number
	}
	class := k.class()
	f := model.Fire{
		Namespace: job.Namespace, Job: job.Name, ScheduledAt: at, Version: version, RunID: id.String(),
		Outcome: class.Outcome(), Reason: class.Reason(), Result: class.Result(),
	}
	f.Schedule = int(next())
	f.StartedAt = at + model.Time(next())
	f.EndedAt = f.StartedAt + model.Time(next())
	return f
}
