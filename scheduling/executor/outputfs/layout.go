package outputfs

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// buckets is the number of directories over which the attempts are spread. It is small, because each takes a block.
	buckets = 16
	// bucketPrefix begins the name of a bucket. No run ID begins with it.
	bucketPrefix = "_"
	// nestedDepth is the number of path elements in the nested layout.
	nestedDepth = 4
)

// Attempt identifies the output of an attempt.
type Attempt struct {
	model.AttemptRef
	// RunIndex is the CreateIndex of the run. It distinguishes runs that reuse an idempotency key, and therefore an ID.
	RunIndex uint64 `json:"run_index"`
}

// Name returns the name of the attempt's directory, which is also that of its copies: RUN.INDEX.SHARD.ATTEMPT.TASK.
func (a Attempt) Name() string {
	return fmt.Sprintf("%s.%d.%d.%d.%s", a.RunID, a.RunIndex, a.Shard, a.Attempt, a.Task)
}

// ParseName is the inverse of [Attempt.Name].
func ParseName(name string) (a Attempt, ok bool) {
	fields := strings.SplitN(name, ".", 5)
	if len(fields) != 5 {
		return Attempt{}, false
	}
	// An invalid number does not survive the comparison below.
	a.RunID, a.Task = fields[0], fields[4]
	a.RunIndex, _ = strconv.ParseUint(fields[1], 10, 64)
	a.Shard, _ = strconv.Atoi(fields[2])
	a.Attempt, _ = strconv.Atoi(fields[3])
	return a, a.Name() == name
}

// Dir returns the path for new output: ROOT/BUCKET/RUN.INDEX.SHARD.ATTEMPT.TASK. The bucket depends only on the ID of
// the run, so the output can be found without its index by listing one directory.
func (a Attempt) Dir(root string) string {
	bucket := bucketName(crc32.ChecksumIEEE([]byte(a.RunID)) % buckets)
	return filepath.Join(root, bucket, a.Name())
}

// NestedDir returns the path that earlier versions use: ROOT/RUN.INDEX/TASK/SHARD/ATTEMPT.
func (a Attempt) NestedDir(root string) string {
	return filepath.Join(root, a.RunID+"."+strconv.FormatUint(a.RunIndex, 10), a.Task, strconv.Itoa(a.Shard), strconv.Itoa(a.Attempt))
}

// Locate returns the path at which an earlier version has stored the output, and otherwise that of Dir.
func (a Attempt) Locate(root string) string {
	nested := a.NestedDir(root)
	if _, err := os.Stat(nested); err == nil {
		return nested
	}
	return a.Dir(root)
}

func bucketName(n uint32) string { return bucketPrefix + strconv.FormatUint(uint64(n), 16) }

func isBucket(name string) bool { return len(name) == 2 && strings.HasPrefix(name, bucketPrefix) }

// ParseDir returns the attempt of a path in either layout. ok is false for any other path, which includes those of the
// earliest versions, because they have no index.
func ParseDir(root, dir string) (a Attempt, ok bool) {
	relative, err := filepath.Rel(root, dir)
	if err != nil {
		return Attempt{}, false
	}
	var name string
	switch parts := strings.Split(relative, "/"); len(parts) {
	case 2:
		name = parts[1]
	case nestedDepth:
		name = strings.Join([]string{parts[0], parts[2], parts[3], parts[1]}, ".")
	}
	a, ok = ParseName(name)
	return a, ok && (a.Dir(root) == dir || a.NestedDir(root) == dir)
}

// ModifiedSince yields the attempts whose pack or directory was modified at or after a time. It may yield an attempt
// twice. It ignores errors, because output is removed at any time.
func ModifiedSince(ctx context.Context, root string, since time.Time) iter.Seq[Attempt] {
	return func(yield func(Attempt) bool) {
		var visit func(dir string, depth int) bool
		visit = func(dir string, depth int) bool {
			for entry, err := range Entries(ctx, dir) {
				if err != nil {
					break
				}
				path := filepath.Join(dir, entry.Name())
				a, isAttempt := ParseDir(root, strings.TrimSuffix(path, PackSuffix))
				if isAttempt && isModifiedSince(entry, since) && !yield(a) {
					return false
				}
				if !isAttempt && entry.IsDir() && depth < nestedDepth && !visit(path, depth+1) {
					return false
				}
			}
			return true
		}
		visit(root, 1)
	}
}

// isModifiedSince is also true for an entry that has disappeared, because its output may have changed form.
func isModifiedSince(entry fs.DirEntry, since time.Time) bool {
	info, err := entry.Info()
	return err != nil || !info.ModTime().Before(since)
}

// Entries yields the entries of a directory without holding them all in memory. An error ends the sequence.
func Entries(ctx context.Context, path string) iter.Seq2[fs.DirEntry, error] {
	return func(yield func(fs.DirEntry, error) bool) {
		dir, err := os.Open(path)
		if err != nil {
			yield(nil, err)
			return
		}
		defer dir.Close()
		for err == nil && ctx.Err() == nil {
			var batch []fs.DirEntry
			batch, err = dir.ReadDir(1024)
			for _, entry := range batch {
				if !yield(entry, nil) {
					return
				}
			}
		}
		if err != nil && !errors.Is(err, io.EOF) {
			yield(nil, err)
		}
	}
}
