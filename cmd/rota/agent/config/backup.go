package config

import (
	"fmt"
	"path/filepath"
	"time"
)

// BackupConfig has a node write backups by itself. The zero value writes none.
type BackupConfig struct {
	Every time.Duration
	// Keep is how many there are of this node; the oldest goes.
	Keep int
	Dir  string
}

// Defaults and bounds of the backup block.
const (
	defaultBackupEvery = time.Hour
	defaultBackupKeep  = 48
	// MinBackupEvery is the shortest interval between automatic backups.
	MinBackupEvery = time.Minute
	maxBackupEvery = 30 * 24 * time.Hour
	maxBackupKeep  = 10_000
)

// backupBlock is the block of the configuration file.
type backupBlock struct {
	Every *string `hcl:"every"`
	Keep  *int    `hcl:"keep"`
	Dir   string  `hcl:"dir"`
}

// read returns what the block says, with the defaults for what it leaves out.
func (b *backupBlock) read() (BackupConfig, error) {
	if b == nil {
		return BackupConfig{}, nil
	}
	c := BackupConfig{Every: defaultBackupEvery, Keep: defaultBackupKeep, Dir: b.Dir}
	if b.Keep != nil {
		c.Keep = *b.Keep
	}
	if err := parseDuration(&c.Every, b.Every); err != nil {
		return c, fmt.Errorf("backup: every: %w", err)
	}
	switch {
	case c.Every < MinBackupEvery || c.Every > maxBackupEvery:
		return c, fmt.Errorf("backup: every = %s is out of range: use %s to %s", c.Every, MinBackupEvery, maxBackupEvery)
	case c.Keep < 1 || c.Keep > maxBackupKeep:
		return c, fmt.Errorf("backup: keep = %d is out of range: use 1 to %d", c.Keep, maxBackupKeep)
	case !filepath.IsAbs(c.Dir):
		return c, fmt.Errorf("backup: dir = %q: use the absolute path of a directory, such as /var/backups/rota", c.Dir)
	}
	return c, nil
}
