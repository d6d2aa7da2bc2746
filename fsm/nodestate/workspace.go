package nodestate

import (
	"iter"
	"maps"
)

// Workspace is a directory that a node must keep for one or more runs.
type Workspace struct {
	ID string `codec:"id"`
	// Open is true if an active run has files in the directory, so that a drain waits for it.
	Open bool `codec:"o,omitempty"`
}

// workspaces returns the node's workspaces by ID, or nil if it has none.
func (v *fullView) workspaces() (byID map[string]Workspace) {
	for run := range v.replica.WorkspaceRuns(v.node) {
		if byID == nil {
			byID = map[string]Workspace{}
		}
		id := run.Workspace.ID
		byID[id] = Workspace{ID: id, Open: byID[id].Open || run.IsActive() && run.Workspace.InUse()}
	}
	return byID
}

func (v *fullView) Workspaces() iter.Seq[Workspace] { return maps.Values(v.workspaces()) }

func (v *sliceView) Workspaces() iter.Seq[Workspace] {
	return func(yield func(Workspace) bool) {
		for _, row := range v.rows {
			if w, ok := row.value.(*Workspace); ok && !yield(*w) {
				return
			}
		}
	}
}

func (b *builder) addWorkspaces() {
	for id, w := range b.view.workspaces() {
		add(b, Key{Kind: kindWorkspace, Owner: id}, sources{w.Open}, func() *Workspace { return new(w) })
	}
}
