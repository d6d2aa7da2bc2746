package fsm

import (
	"errors"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A node applies one entry at a time, so a slow entry delays everything behind it. Apply cannot read a clock, and
// therefore measures a command by its writes. Once a command has used its budget:
//
//   - a command with many items refuses the remaining items with ErrEntryFull, and its proposer sends them again;
//   - other work that can wait goes into the backlog (store_backlog.go);
//   - a batch refuses its remaining commands with ErrEntryFull, and the proposer puts them into the next entry.
//
// The budget and the charges decide what Apply does, so changing them requires a new feature.

// maxWrites is the budget of a command, in written rows.
const maxWrites = 5000

// readsPerWrite is about how many rows a scan visits in the time of one write.
const readsPerWrite = 16

// maxRareCommands is how many commands that are not frequent share an entry. Many of them scan a table.
const maxRareCommands = 32

// ErrEntryFull means that a command or one of its items was not applied, because its entry had already done enough
// work. It can be proposed again at once.
var ErrEntryFull = errors.New("the log entry has used its budget; propose the command again")

// isFrequent reports whether a busy cluster proposes a command hundreds of times a second. The cost of such a command
// must show in its writes and charges.
func isFrequent(op model.Opcode) bool {
	switch op {
	case model.OpStartRun, model.OpCancelRun, model.OpDecideFires, model.OpArmShards, model.OpReportAttempts, model.OpDecideWaits,
		model.OpChangeExecutors, model.OpRecordCallbacks, model.OpClaimAttempts:
		return true
	}
	return false
}

// spent returns how much of its budget the command has used.
func (c *change) spent() int { return c.draft.PendingWrites() + c.charged }

// chargeReads counts work against the budget that does not show in writes, such as a scan of so many rows. Call it
// after the work, so that a command always makes progress.
func (c *change) chargeReads(rows int) {
	if c.supports(model.FeatureBacklog) {
		c.charged += rows / readsPerWrite
	}
}

// exhausted reports whether the command has used its budget. It is for work that formats 4 to 7 already left to later
// commands; other work asks mustYield.
func (c *change) exhausted() bool {
	return c.spent() >= c.draft.budget && c.supports(model.FeatureBoundedWrites)
}

// mustYield reports whether the command has used its budget, and must leave the rest of its work to later entries.
func (c *change) mustYield() bool {
	return !c.atomic && c.exhausted() && c.supports(model.FeatureBacklog)
}

// eachItem applies the items of a command until it must yield, and returns the error of each item at its index.
func eachItem[T any](c *change, items []T, apply func(item *T) error) []error {
	results := make([]error, len(items))
	for i := range items {
		if c.mustYield() {
			results[i] = ErrEntryFull
		} else {
			results[i] = apply(&items[i])
		}
	}
	return results
}

// chargeEntry adds the cost of a command, refused or not, to the cost of its entry.
func (c *change) chargeEntry(op model.Opcode) {
	if c.draft.spent += c.spent(); !isFrequent(op) {
		c.draft.rare++
	}
}

// entryIsFull reports whether the earlier commands of a batch have used the budget of one command. An entry thus costs
// at most two budgets, plus one step that cannot be divided.
func (c *change) entryIsFull() bool {
	return (c.draft.spent >= c.draft.budget || c.draft.rare >= maxRareCommands) && c.supports(model.FeatureBacklog)
}

// ItemsApplied returns how many of a command's items were applied or refused for good, given the result of the command.
// The remaining items must be proposed again. It is at least 1 unless the command has no items.
func ItemsApplied(result any, items int) int {
	errs, _ := result.([]error)
	if i := slices.Index(errs, ErrEntryFull); i > 0 {
		return i
	}
	return items
}
