package archive

import (
	"encoding/binary"
	"fmt"
	"sync"

	"github.com/klauspost/compress/zstd"
	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A block is the log index of its last piece, followed by its compressed pieces. A piece is its type, its log index, its
// length and an encoded row. A run has a second piece with its details, which is in the next block if it is large. A
// list of runs therefore does not have to read their shards.

const (
	// blockBytes is the size at which a block is full, before compression.
	blockBytes = 64 << 10
	// maxDecodedBytes bounds a block or a chunk. It is far above the largest run that fits into a server's memory limits.
	maxDecodedBytes = 2 << 30
	// detailsPiece follows the piece of a run. The types of the other pieces are those of their records.
	detailsPiece = recordTypes
)

// codec compresses blocks. It is safe for concurrent use, and takes no memory until it is used.
type codec struct {
	encoder func() *zstd.Encoder
	decoder func() *zstd.Decoder
}

func newCodec() *codec {
	// The constructors fail only for invalid options.
	return &codec{
		encoder: sync.OnceValue(func() *zstd.Encoder {
			e, _ := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(2*blockBytes), zstd.WithLowerEncoderMem(true))
			return e
		}),
		decoder: sync.OnceValue(func() *zstd.Decoder {
			d, _ := zstd.NewReader(nil, zstd.WithDecoderConcurrency(2), zstd.WithDecoderMaxMemory(maxDecodedBytes))
			return d
		}),
	}
}

// pack appends the compressed form of data to b.
func (c *codec) pack(b, data []byte) []byte { return c.encoder().EncodeAll(data, b) }

func (c *codec) unpack(packed []byte) ([]byte, error) { return c.decoder().DecodeAll(packed, nil) }

// unpackRow decodes a row that was encoded and compressed.
func (c *codec) unpackRow(packed []byte, row any) error {
	data, err := c.unpack(packed)
	if err != nil {
		return err
	}
	return model.Unmarshal(data, row)
}

type piece struct {
	typ   recordType
	index uint64
	row   []byte
}

func appendPiece(b []byte, p piece) []byte {
	b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(p.typ)), p.index)
	return append(binary.AppendUvarint(b, uint64(len(p.row))), p.row...)
}

func splitPieces(data []byte) ([]piece, error) {
	var pieces []piece
	d := decoder{rest: data}
	for len(d.rest) > 0 {
		pieces = append(pieces, piece{recordType(min(d.uvarint(), 0xff)), d.uvarint(), d.bytes(d.uvarint())})
	}
	return pieces, d.err()
}

// details holds the rows that belong to a run.
type details struct {
	// Version is the key in versionsBucket, or empty.
	Version []byte           `codec:"v"`
	Tasks   []*model.RunTask `codec:"t"`
	Shards  []*model.Shard   `codec:"s"`
}

func detailsOf(r *fsm.Record) *details {
	d := &details{}
	if v := r.Version; v != nil {
		d.Version = withNumber(withNumber(hashOf(v.JobKey()), v.Version), orderOfTime(v.CreatedAt))
	}
	for _, t := range r.Tasks {
		d.Tasks = append(d.Tasks, maskedTask(t))
	}
	for _, s := range r.Shards {
		d.Shards = append(d.Shards, maskedShard(s))
	}
	return d
}

// blockReader reads the records of one file within a transaction. It keeps the latest block.
type blockReader struct {
	codec    *codec
	tx       *bbolt.Tx
	number   uint64
	pieces   []piece
	versions map[string]*model.JobVersion
}

// lastIndexOf returns the log index of the last piece in a block, and the compressed pieces. Blocks are numbered from 1.
func lastIndexOf(tx *bbolt.Tx, block uint64) (index uint64, packed []byte, err error) {
	value, err := mustGet(tx, blocksBucket, withNumber(nil, block))
	if err != nil {
		return 0, nil, err
	}
	d := decoder{rest: value}
	index = d.number()
	return index, d.rest, d.err()
}

func (r *blockReader) load(block uint64) error {
	if r.number == block {
		return nil
	}
	_, packed, err := lastIndexOf(r.tx, block)
	if err != nil {
		return err
	}
	data, err := r.codec.unpack(packed)
	if err != nil {
		return asDamage(err)
	}
	r.number = block
	r.pieces, err = splitPieces(data)
	return err
}

func (r *blockReader) piece(block, position uint64) (piece, error) {
	if err := r.load(block); err != nil {
		return piece{}, err
	}
	if position >= uint64(len(r.pieces)) {
		return piece{}, fmt.Errorf("%w: block %d has no piece %d", errDamaged, block, position)
	}
	return r.pieces[position], nil
}

// next returns the place that follows the piece that was read last, which is at the given position.
func (r *blockReader) next(position uint64) (block, nextPosition uint64) {
	if position+1 == uint64(len(r.pieces)) {
		return r.number + 1, 0
	}
	return r.number, position + 1
}

// record decodes the record that begins at a place, and returns the place after the last piece that it has read.
func (r *blockReader) record(block, position uint64, withDetails bool) (record fsm.Record, nextBlock, nextPosition uint64, err error) {
	p, err := r.piece(block, position)
	if err != nil {
		return record, 0, 0, err
	}
	record.Index = p.index
	switch p.typ {
	case runRecord:
		err = model.Unmarshal(p.row, &record.Run)
	case fireRecord:
		err = model.Unmarshal(p.row, &record.Fire)
	case auditRecord:
		err = model.Unmarshal(p.row, &record.Audit)
	}
	if err != nil || record.Run == nil && record.Fire == nil && record.Audit == nil {
		return record, 0, 0, fmt.Errorf("%w: piece %d of block %d is not a record", errDamaged, position, block)
	}
	block, position = r.next(position)
	if record.Run != nil && withDetails {
		err = r.addDetails(&record, block, position)
		block, position = r.next(position)
	}
	return record, block, position, err
}

func (r *blockReader) addDetails(record *fsm.Record, block, position uint64) error {
	p, err := r.piece(block, position)
	if err != nil {
		return err
	}
	var d details
	if err := model.Unmarshal(p.row, &d); err != nil {
		return asDamage(err)
	}
	record.Tasks, record.Shards, record.Version = d.Tasks, d.Shards, r.versions[string(d.Version)]
	if record.Version != nil || len(d.Version) == 0 {
		return nil
	}
	packed, err := mustGet(r.tx, versionsBucket, d.Version)
	if err != nil {
		return err
	}
	record.Version = new(model.JobVersion)
	r.versions[string(d.Version)] = record.Version
	return asDamage(r.codec.unpackRow(packed, record.Version))
}

func (a *Archive) newBlockReader(tx *bbolt.Tx) *blockReader {
	return &blockReader{codec: a.codec, tx: tx, versions: map[string]*model.JobVersion{}}
}
