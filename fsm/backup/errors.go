package backup

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// These errors describe a backup that cannot be used. Each of them wraps model.ErrInvalid.
var (
	// ErrNotBackup means that the file is of another kind.
	ErrNotBackup = fmt.Errorf("%w: this is not a rota backup", model.ErrInvalid)
	// ErrTruncated means that the end of the file is missing.
	ErrTruncated = fmt.Errorf("%w: the backup is truncated", model.ErrInvalid)
	// ErrDamaged means that the file differs from the one that was written.
	ErrDamaged = fmt.Errorf("%w: the backup is damaged", model.ErrInvalid)
	// ErrNewer means that a newer version of rota has written the file.
	ErrNewer = fmt.Errorf("%w: the backup was made by a newer version of rota", model.ErrInvalid)
	// ErrPartUnusable means that a file with archived records, which a scheduled backup names, is missing or damaged.
	ErrPartUnusable = fmt.Errorf("%w: an archive file of the backup is missing or damaged", model.ErrInvalid)
)
