package backup

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Archive describes the archived records of a backup.
type Archive struct {
	// Required lists the parts of the logs whose records a complete backup has, unless they have expired.
	Required []model.LogRange `json:"required"`
	// Expired lists the parts whose records had exceeded the archive's limits, and ExpiredUntil is their latest time.
	Expired      []model.LogRange `json:"expired,omitempty"`
	ExpiredUntil model.Time       `json:"expired_until,omitzero"`
	// GapUntil is the time up to which the backup is known to lack records, or 0.
	GapUntil model.Time `json:"gap_until,omitzero"`
	// Erasures lists the erasures of the state. A part may have been written before them.
	Erasures []model.Erasure `json:"erasures,omitempty"`
	// FileBytes is the size of the archive's files on the server.
	FileBytes int64 `json:"file_bytes"`
	// MaxAge is the server's age limit, and OldestFile is the latest time of a record in its oldest file, or 0.
	MaxAge     model.Duration `json:"max_age,omitempty"`
	OldestFile model.Time     `json:"oldest_file,omitzero"`
	// Parts lists the files that hold the records of a scheduled backup, in the order of the log.
	Parts []Part `json:"parts,omitempty"`
}

// Part is the beginning of a file of chunks.
type Part struct {
	// File is relative to the directory of the backup, and uses slashes.
	File string `json:"file"`
	// The first Size bytes of the file have all records of Range.
	Size  int64          `json:"size"`
	Range model.LogRange `json:"range"`
	// Erased is the index of an erasure that the file obeys, together with all earlier ones.
	Erased uint64 `json:"erased,omitempty"`
}

// Chunk holds all records of a part of the log.
type Chunk struct {
	Range model.LogRange `codec:"r"`
	// At is a time at which the range had already begun.
	At model.Time `codec:"at"`
	// Partial is set if the chunk also has some records of the next entry. The following chunk then has Continues set.
	Partial   bool   `codec:"p,omitempty"`
	Continues bool   `codec:"c,omitempty"`
	Counts    Counts `codec:"n"`
	// Records is encoded and compressed by the archive.
	Records []byte `codec:"d"`
}

// Counts summarizes archived records.
type Counts struct {
	Runs      int `codec:"r" json:"runs"`
	Outcomes  int `codec:"o" json:"outcomes"`
	AuditRows int `codec:"a" json:"audit_rows"`
	// Oldest and Newest are the earliest and the latest time of a record. Both are 0 without records.
	Oldest model.Time `codec:"t0" json:"oldest,omitzero"`
	Newest model.Time `codec:"t1" json:"newest,omitzero"`
}

// Add adds other counts.
func (c *Counts) Add(other Counts) {
	c.Runs += other.Runs
	c.Outcomes += other.Outcomes
	c.AuditRows += other.AuditRows
	c.Oldest = min(cmp.Or(c.Oldest, other.Oldest), cmp.Or(other.Oldest, c.Oldest))
	c.Newest = max(c.Newest, other.Newest)
}

// Summary describes the archived records that were found in a backup.
type Summary struct {
	Counts
	// ExpiredUntil and GapUntil are those of the [Archive].
	ExpiredUntil model.Time `json:"expired_until,omitzero"`
	GapUntil     model.Time `json:"gap_until,omitzero"`
	// Files lists the other files that a scheduled backup needs, and FileBytes is how much of them it uses.
	Files     []string `json:"files,omitempty"`
	FileBytes int64    `json:"file_bytes,omitempty"`
	// Unread lists those of Files that were not read to their end.
	Unread []string `json:"unread_files,omitempty"`
}
