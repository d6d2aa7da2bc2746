package archive

import (
	"encoding/binary"
	"fmt"
)

// decoder reads the numbers and strings of a stored value. After a failure, it returns zero values.
type decoder struct {
	rest   []byte
	failed bool
}

// skip consumes n bytes. It fails if n is not positive, which is how package binary reports an error.
func (d *decoder) skip(n int) {
	if n <= 0 {
		d.rest, d.failed = nil, true
		return
	}
	d.rest = d.rest[n:]
}

func (d *decoder) uvarint() uint64 {
	value, n := binary.Uvarint(d.rest)
	d.skip(n)
	return value
}

func (d *decoder) varint() int64 {
	value, n := binary.Varint(d.rest)
	d.skip(n)
	return value
}

func (d *decoder) bytes(n uint64) []byte {
	if n > uint64(len(d.rest)) {
		d.skip(0)
		return nil
	}
	value := d.rest[:n]
	d.rest = d.rest[n:]
	return value
}

// number reads what withNumber has appended.
func (d *decoder) number() uint64 {
	if b := d.bytes(numberSize); b != nil {
		return binary.BigEndian.Uint64(b)
	}
	return 0
}

func (d *decoder) err() error {
	if d.failed {
		return fmt.Errorf("%w: a value ends early", errDamaged)
	}
	return nil
}
