package jobfile

import (
	"runtime/debug"
	"sync"

	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

const (
	// The limits of the decoder keep its memory use below decodeMemory for files with smallFilesTokens. By default, Go would
	// allow the same amount again for garbage.
	smallFilesTokens = 500_000
	decodeMemory     = 190 << 20
)

// limiting is held while the soft memory limit of the process is changed.
var limiting sync.Mutex

// limitGarbage sets a soft memory limit for decoding small files, until the returned function is called. Large files need
// more memory for their syntax, so a limit would only make them slow.
func limitGarbage(sources []jobspec.Source) (restore func()) {
	if jobspec.CountTokens(sources...) > smallFilesTokens || !limiting.TryLock() {
		return func() {}
	}
	before := debug.SetMemoryLimit(-1)
	debug.SetMemoryLimit(min(before, decodeMemory))
	return func() {
		debug.SetMemoryLimit(before)
		limiting.Unlock()
	}
}
