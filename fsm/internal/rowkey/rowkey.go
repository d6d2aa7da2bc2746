// Package rowkey builds the keys of the rows in the replicated state.
//
// A key is a sequence of strings and big-endian numbers. Each string ends with a zero byte, which no name may
// contain. Keys therefore sort in the order of their parts, and the leading parts of a key form a prefix of it.
//
// The store holds a key for as long as its row, so each key is allocated once, at its exact size.
package rowkey

import (
	"bytes"
	"encoding/binary"

	"github.com/rota-scheduler/rota/fsm/model"
)

// NumberSize is the length of an encoded number.
const NumberSize = 8

// Text returns the key of one string.
func Text(s string) []byte { return AppendText(make([]byte, 0, len(s)+1), s) }

// AppendText appends a string to a key.
func AppendText(b []byte, s string) []byte { return append(append(b, s...), 0) }

// Number returns the key of one number.
func Number(n uint64) []byte { return AppendNumber(make([]byte, 0, NumberSize), n) }

// AppendNumber appends a number to a key.
func AppendNumber(b []byte, n uint64) []byte { return binary.BigEndian.AppendUint64(b, n) }

// timeNumber sorts times before 1970 first.
func timeNumber(t model.Time) uint64 { return uint64(t) ^ 1<<63 }

// Time returns the key of a time.
func Time(t model.Time) []byte { return Number(timeNumber(t)) }

// TimeOf decodes the time at the start of a key.
func TimeOf(key []byte) model.Time { return model.Time(binary.BigEndian.Uint64(key) ^ 1<<63) } //nolint:gosec // it was a Time

// LeadingTexts returns the first n texts of a key; nil if it has fewer.
func LeadingTexts(key []byte, n int) []byte {
	end := 0
	for range n {
		length := bytes.IndexByte(key[end:], 0)
		if length < 0 {
			return nil
		}
		end += length + 1
	}
	return key[:end]
}

// Job returns the key of a job.
func Job(k model.JobKey) []byte { return Texts(k.Namespace, k.Name, 0) }

// Texts is two texts, and room for so much more.
func Texts(a, b string, room int) []byte {
	return AppendText(AppendText(make([]byte, 0, len(a)+len(b)+2+room), a), b)
}

// Version returns the key of one version of a job.
func Version(k model.JobKey, v uint64) []byte {
	return AppendNumber(Texts(k.Namespace, k.Name, NumberSize), v)
}

// Cursor returns the key of the cursor of one of a job's schedules.
func Cursor(k model.JobKey, schedule int) []byte { return Version(k, uint64(schedule)) }

// Fire returns the key of a job's fire at a scheduled time.
func Fire(k model.JobKey, t model.Time) []byte { return Version(k, timeNumber(t)) }

// Follow returns the key of the row that links a job to its upstream job.
func Follow(namespace, upstream, job string) []byte {
	return AppendText(Texts(namespace, upstream, len(job)+1), job)
}

// Task returns the key of a task of a run.
func Task(run, task string) []byte { return Texts(run, task, 0) }

// Shard returns the key of a shard of a task.
func Shard(run, task string, i int) []byte {
	return AppendNumber(Texts(run, task, NumberSize), uint64(i))
}

// Timed is a key behind an instant.
func Timed[K string | []byte](t model.Time, key K) []byte {
	return append(AppendNumber(make([]byte, 0, NumberSize+len(key)), timeNumber(t)), key...)
}

// Held is a shard's key behind the node that holds it.
func Held(node string, shard []byte) []byte {
	return append(AppendText(make([]byte, 0, len(node)+1+len(shard)), node), shard...)
}

// Entered is the key of a job's row behind the index at which it entered the log.
func Entered(k model.JobKey, index uint64, id string) []byte {
	return append(AppendNumber(Texts(k.Namespace, k.Name, NumberSize+len(id)), index), id...)
}
