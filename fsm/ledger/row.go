package ledger

import (
	"cmp"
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
	// If whole is set, the body is the encoded row without its job and time. Its outcome and reason are also omitted if
	// the class holds both. If many is set as well, the last time comes first. If whole is not set, the body has the
	// plain fields, followed by the encoding of any other fields.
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
	if plain, ok := appendPlain(body, f); ok && k&many == 0 && f.Upstream == nil {
		// The short form is used only if it gives back every field, including fields that are added later.
		read := unpack(f.JobKey(), f.ScheduledAt, k, plain[len(body):])
		if read == *f {
			return k, plain
		}
		if withPlain(*f, &read) == *f {
			return k, model.Append(plain, new(withPlain(*f, &model.Fire{})))
		}
	}
	k |= whole
	if k&many != 0 {
		body = binary.BigEndian.AppendUint64(body, uint64(f.Last())) //nolint:gosec // lastOf turns it back
	}
	rest := *f
	rest.Namespace, rest.Job, rest.ScheduledAt = "", "", 0
	if class := k.class(); class.Outcome() == f.Outcome && class.Reason() == f.Reason { // a class holds only known values
		rest.Outcome, rest.Reason = "", ""
	}
	return k, model.Append(body, &rest)
}

// withPlain returns f with the plain fields of another row. Those are the fields of a successful run that started on time.
func withPlain(f model.Fire, plain *model.Fire) model.Fire {
	f.Namespace, f.Job, f.ScheduledAt, f.Version, f.Schedule = plain.Namespace, plain.Job, plain.ScheduledAt, plain.Version, plain.Schedule
	f.Outcome, f.Reason, f.Result = plain.Outcome, plain.Reason, plain.Result
	f.RunID, f.StartedAt, f.EndedAt = plain.RunID, plain.StartedAt, plain.EndedAt
	return f
}

// appendPlain appends the plain fields that the page and the kind do not hold. It reports false if the row has no run.
func appendPlain(b []byte, f *model.Fire) ([]byte, bool) {
	id, err := ulid.Parse(f.RunID)
	if err != nil {
		return b, false
	}
	b = append(b, id[idTimeBytes:]...)
	if f.Schedule == 0 { // the lowest bit says whether a schedule follows, because most jobs have only one
		b = binary.AppendUvarint(b, f.Version<<1)
	} else {
		b = binary.AppendVarint(binary.AppendUvarint(b, f.Version<<1|1), int64(f.Schedule))
	}
	b = binary.AppendVarint(b, int64(f.StartedAt-f.ScheduledAt))
	return binary.AppendVarint(b, int64(f.EndedAt-f.StartedAt)), true
}

func unpack(job model.JobKey, at model.Time, k kind, body []byte) model.Fire {
	class := k.class()
	if k&whole != 0 {
		if k&many != 0 {
			body = body[lastBytes:]
		}
		f := decode(body)
		f.Namespace, f.Job, f.ScheduledAt = job.Namespace, job.Name, at
		f.Outcome, f.Reason = cmp.Or(f.Outcome, class.Outcome()), cmp.Or(f.Reason, class.Reason())
		return f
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
	f := model.Fire{
		Namespace: job.Namespace, Job: job.Name, ScheduledAt: at, Version: version >> 1, RunID: id.String(),
		Outcome: class.Outcome(), Reason: class.Reason(), Result: class.Result(),
	}
	if version&1 != 0 {
		f.Schedule = int(next())
	}
	f.StartedAt = at + model.Time(next())
	f.EndedAt = f.StartedAt + model.Time(next())
	if rest := body[n:]; len(rest) > 0 {
		return withPlain(decode(rest), &f)
	}
	return f
}

func decode(encoded []byte) model.Fire {
	f := new(model.Fire)
	if err := model.Unmarshal(encoded, f); err != nil {
		panic("ledger: a row that this process encoded: " + err.Error())
	}
	return *f
}
