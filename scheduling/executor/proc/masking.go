package proc

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

// markMasked creates a file that tells readers that secrets are already masked. If that fails, readers mask them again.
func (o *output) markMasked() {
	if o.masking != nil {
		_ = os.WriteFile(filepath.Join(o.dir, outputfs.MaskedFile), nil, 0o640)
	}
}

// Exact is the unmasked end of an attempt's standard output, which later tasks read. It is stored only if the request
// set KeepExact and the stream contained a secret, and only until the agent has reported the attempt.
type Exact struct {
	Chunk
	// Secrets lists the secrets from the start request that occur in the unmasked data.
	Secrets []string `json:"secrets"`
}

// exactFile is the content of the file that stores an [Exact], either as plain fields or as encrypted JSON in Sealed.
type exactFile struct {
	*Exact
	Sealed []byte `json:"sealed,omitempty"`
}

func exactCipher(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// encodeExact encodes unmasked output for storage in a file. It encrypts the result with key, unless key is nil.
func encodeExact(exact *Exact, key []byte) ([]byte, error) {
	encoded, err := json.Marshal(exact)
	if err != nil || key == nil {
		return encoded, err
	}
	aead, err := exactCipher(key)
	if err != nil {
		return nil, err
	}
	return json.Marshal(exactFile{Sealed: aead.Seal(nil, nil, encoded, nil)})
}

func decodeExact(encoded, key []byte) (*Exact, error) {
	file := exactFile{Exact: new(Exact)}
	if err := json.Unmarshal(encoded, &file); err != nil || file.Sealed == nil {
		return file.Exact, err
	}
	aead, err := exactCipher(key)
	if err == nil {
		encoded, err = aead.Open(nil, nil, file.Sealed, nil)
	}
	if err != nil {
		return nil, fmt.Errorf("it was encrypted with a key that this node no longer has: %w", err)
	}
	return file.Exact, json.Unmarshal(encoded, file.Exact)
}

// masking replaces the secrets in one attempt's output. It is guarded by output.mu.
type masking struct {
	secrets []string
	set     *mask.Set
	streams map[Stream]*mask.Stream
	// exact holds the unmasked end of the standard output. It is trimmed occasionally to its last m.keep bytes.
	exact Chunk
	keep  int
	key   []byte
	// hidesAll is set if no output may be stored. noticed is set once hiddenNotice has been stored in its place.
	hidesAll, noticed bool
}

// hiddenNotice replaces the output of a sensitive attempt.
const hiddenNotice = "(the output is hidden because the task has sensitive = true)\n"

// newMasking returns the state for masking a request's secrets in its output, or nil if there is nothing to mask.
func newMasking(req *StartRequest) *masking {
	set := mask.New(req.Secrets)
	if req.Sensitive {
		return &masking{secrets: req.Secrets, set: set, keep: req.KeepExact, key: req.ExactKey, hidesAll: true}
	}
	if set == nil {
		return nil
	}
	streams := map[Stream]*mask.Stream{Stdout: set.Stream(), Stderr: set.Stream()}
	return &masking{secrets: req.Secrets, set: set, keep: req.KeepExact, key: req.ExactKey, streams: streams}
}

// write masks the secrets in p and passes the result to emit. Bytes that may begin a secret are held back.
func (m *masking) write(s Stream, p []byte, emit func([]byte)) {
	if s == Stdout && m.keep > 0 {
		if len(m.exact.Data) >= 4*m.keep { // trim only occasionally, to limit the cost of copying
			m.trimExact()
		}
		m.exact.Data = append(m.exact.Data, p...)
	}
	if !m.hidesAll {
		m.streams[s].Write(p, emit)
	} else if !m.noticed {
		m.noticed = true
		emit([]byte(hiddenNotice))
	}
}

// flush calls emit with the bytes of a stream that were held back because they might have begun a secret.
func (m *masking) flush(s Stream, emit func([]byte)) {
	if !m.hidesAll {
		m.streams[s].Flush(emit)
	}
}

// changedStdout reports whether the stored standard output may differ from what was printed.
func (m *masking) changedStdout() bool {
	if m.hidesAll {
		return m.noticed
	}
	return m.streams[Stdout].Found()
}

func (m *masking) trimExact() {
	if over := len(m.exact.Data) - m.keep; over > 0 {
		m.exact = Chunk{Offset: m.exact.Offset + int64(over), Data: append(m.exact.Data[:0], m.exact.Data[over:]...)}
	}
}

// storeExact saves the unmasked end of the standard output, if later tasks read it and masking has changed it.
func (m *masking) storeExact(dir string) error {
	if m.keep == 0 || dir == "" || !m.changedStdout() {
		return nil
	}
	m.trimExact()
	text := string(m.exact.Data)
	unused := func(secret string) bool { return mask.New([]string{secret}).Text(text) == text }
	encoded, err := encodeExact(&Exact{Chunk: m.exact, Secrets: slices.DeleteFunc(slices.Clone(m.secrets), unused)}, m.key)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o750); err != nil { // short output is kept in one file, so dir may not exist
		return err
	}
	return os.WriteFile(filepath.Join(dir, outputfs.ExactFile), encoded, 0o600)
}

// Exact returns the unmasked end of the standard output, or nil if masking did not change the stored stream. key is
// the ExactKey of the request.
func (l Logs) Exact(key []byte) (*Exact, error) {
	encoded, err := os.ReadFile(filepath.Join(l.Dir, outputfs.ExactFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var exact *Exact
	if err == nil {
		exact, err = decodeExact(encoded, key)
	}
	if err != nil {
		return nil, fmt.Errorf("read the unmasked output: %w", err)
	}
	return exact, nil
}

// Tail returns the last n bytes, or all bytes if there are fewer.
func (e *Exact) Tail(n int) Chunk {
	skip := max(len(e.Data)-n, 0)
	return Chunk{Offset: e.Offset + int64(skip), Data: e.Data[skip:]}
}

// removeExact deletes the file with the unmasked output from dir, and dir itself if it is then empty. If that fails,
// both are deleted later with the rest of the output.
func removeExact(dir string) {
	if os.Remove(filepath.Join(dir, outputfs.ExactFile)) == nil {
		_ = syscall.Rmdir(dir)
	}
}

// Masked returns logs whose reads overwrite the secrets of the set with asterisks. It protects output that was stored
// unmasked, by a supervisor older than protocol version 8. growing reports whether the attempt may still print.
func (l Logs) Masked(set *mask.Set, growing func() bool) Logs {
	if set != nil && !l.storedMasked() {
		l.overlay = &overlay{set, growing}
	}
	return l
}

// storedMasked reports whether the output is known to have been masked as it was written.
func (l Logs) storedMasked() bool {
	if pack, _ := outputfs.ReadPack(l.Dir); pack != nil {
		return pack.Masked
	}
	_, err := os.Stat(filepath.Join(l.Dir, outputfs.MaskedFile))
	return err == nil
}

type overlay struct {
	set     *mask.Set
	growing func() bool
}

// overwrite masks secrets in a chunk in place. It also reads the surrounding bytes, because a secret may cross either end.
func (l Logs) overwrite(s Stream, c Chunk) (Chunk, error) {
	stored, growing := OpenLogs(l.Dir), l.overlay.growing()
	from := max(c.Offset-mask.MaxPattern, 0)
	before, err := stored.Range(s, from, mask.MaxPattern)
	if err != nil {
		return Chunk{}, err
	}
	after, err := stored.Range(s, c.Offset+int64(len(c.Data)), mask.MaxPattern)
	if err != nil {
		return Chunk{}, err
	}
	lead := before.Data[:min(max(c.Offset-before.Offset, 0), int64(len(before.Data)))]
	text := slices.Concat(lead, c.Data, after.Data)
	l.overlay.set.Overwrite(text, growing)
	copy(c.Data, text[len(lead):])
	return c, nil
}
