package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// MaxTokenUses bounds the tokens of one NoteTokenUse.
const MaxTokenUses = 1000

// NoteTokenUse records that some tokens have just been used. It ignores tokens that do not exist.
type NoteTokenUse struct {
	At  model.Time `codec:"at"`
	IDs []string   `codec:"ids"`
}

func applyNoteTokenUse(c *change, cmd *NoteTokenUse) (any, error) {
	for _, id := range cmd.IDs[:min(len(cmd.IDs), MaxTokenUses)] {
		if old := c.token(id); old != nil && old.LastUsedAt != cmd.At {
			used := *old
			used.LastUsedAt = cmd.At
			c.putToken(&used)
		}
	}
	return nil, nil
}
