package fsm

import (
	"encoding/binary"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// plainFires reads the usual rows of the ledger in a snapshot, those of fires that simply ran. They are nearly all
// of a large one, and the library takes five times as long, with a copy of each text. Whatever else a row has,
// in whatever form, is left to the library.
type plainFires struct {
	last model.Fire
	rest []byte
	bad  bool
}

// The first bytes of the values of msgpack that are read here. Those named fix have a length or number in their low bits.
const (
	fixMap, fixMapMax = 0x80, 0x8f
	fixStr, fixStrMax = 0xa0, 0xbf
	fixIntMax         = 0x7f
	tagStr8           = 0xd9
	tagUint8          = 0xcc
	tagInt64          = 0xd3
)

// read returns the row, or nil if it is not a plain one.
func (p *plainFires) read(row []byte) *model.Fire {
	p.rest, p.bad = row, false
	tag := p.take(1)[0]
	if tag < fixMap || tag > fixMapMax {
		return nil
	}
	var f model.Fire
	for range tag - fixMap {
		p.field(&f)
	}
	if p.bad {
		return nil
	}
	p.last = f
	return new(f)
}

func (p *plainFires) field(f *model.Fire) {
	switch string(p.text()) {
	case "ns":
		f.Namespace = sharedText(p.text(), p.last.Namespace)
	case "j":
		f.Job = sharedText(p.text(), p.last.Job)
	case "o":
		f.Outcome = sharedText(p.text(), model.OutcomeRan)
	case "re":
		f.Result = sharedText(p.text(), model.RunSucceeded)
	case "id":
		f.RunID = string(p.text())
	case "v":
		f.Version = uint64(p.small())
	case "s":
		f.Schedule = int(p.small())
	case "t":
		f.ScheduledAt = p.time()
	case "st":
		f.StartedAt = p.time()
	case "e":
		f.EndedAt = p.time()
	default:
		p.bad = true
	}
}

func sharedText[T ~string](b []byte, likely T) T {
	if string(b) == string(likely) {
		return likely
	}
	return T(b)
}

// take returns the next n bytes; zeros if the row ends before.
func (p *plainFires) take(n int) []byte {
	if n > len(p.rest) {
		p.bad = true
		return make([]byte, n)
	}
	b := p.rest[:n]
	p.rest = p.rest[n:]
	return b
}

func (p *plainFires) text() []byte {
	switch tag := p.take(1)[0]; {
	case tag >= fixStr && tag <= fixStrMax:
		return p.take(int(tag - fixStr))
	case tag == tagStr8:
		return p.take(int(p.take(1)[0]))
	}
	p.bad = true
	return nil
}

func (p *plainFires) small() uint8 {
	tag := p.take(1)[0]
	if tag == tagUint8 {
		return p.take(1)[0]
	}
	p.bad = p.bad || tag > fixIntMax
	return tag
}

func (p *plainFires) time() model.Time {
	if p.take(1)[0] != tagInt64 {
		p.bad = true
	}
	return model.Time(binary.BigEndian.Uint64(p.take(rowkey.NumberSize))) //nolint:gosec // it is signed
}
