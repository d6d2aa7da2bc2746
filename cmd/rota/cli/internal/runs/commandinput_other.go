//go:build !linux

package runs

import "os"

// checkPipeHasEnded assumes that a pipe will deliver input, because there is no portable way to ask without reading it.
func checkPipeHasEnded(*os.File) error { return errInputOpen }
