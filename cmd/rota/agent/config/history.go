package config

import (
	"cmp"
	"path/filepath"
	"time"

	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// The lowest limits of the archive. Below them, a file would be removed soon after it was written.
const (
	minHistoryAge  = time.Hour
	minHistorySize = 16 << 20
)

// HistoryDirIn returns the directory of the archive in a data directory.
func HistoryDirIn(dataDir string) string { return filepath.Join(dataDir, "history") }

// HistoryDir is the directory of a server's archive.
func (c *Config) HistoryDir() string { return HistoryDirIn(c.DataDir) }

func (c *Config) addHistoryFlags(f *pflag.FlagSet) {
	c.HistoryMaxAge, c.HistoryMaxSize = archive.DefaultMaxAge, archive.DefaultMaxSize
	f.Var((*input.DurationFlag)(&c.HistoryMaxAge), "history-max-age", "how long this server keeps past runs in its archive")
	f.Var((*sizeFlag)(&c.HistoryMaxSize), "history-max-size", "maximum size of this server's archive of past runs; the oldest runs are deleted first")
}

func (c *Config) completeHistory() {
	c.HistoryMaxAge, c.HistoryMaxSize = cmp.Or(c.HistoryMaxAge, archive.DefaultMaxAge), cmp.Or(c.HistoryMaxSize, archive.DefaultMaxSize)
}

func (c *Config) checkHistoryBounds() error {
	const advice = "; to keep jobs out of the archive, give them history { archive = false }"
	if c.HistoryMaxAge < minHistoryAge {
		return badFlag("--history-max-age", "%s is too short: use 1h or more, such as 400d"+advice, c.HistoryMaxAge)
	}
	if c.HistoryMaxSize < minHistorySize {
		return badFlag("--history-max-size", "%d bytes is too small: use 16MiB or more, such as 10GiB"+advice, c.HistoryMaxSize)
	}
	return nil
}
