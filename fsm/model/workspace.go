package model

// Workspace is the directory that the tasks of a run share.
//
// It never changes, so copies of a run share it.
type Workspace struct {
	// ID names the directory on its node.
	ID string `codec:"id" json:"id"`
	// Node is the ID of the node that has the directory. It is omitted after a restore, and once the directory has expired.
	Node string `codec:"n,omitempty" json:"node,omitempty"`
	// User is the user of the tasks that share it; empty means the node's default.
	User string `codec:"u,omitempty" json:"-"`
	// Index is the index of the log entry that chose the node.
	Index uint64 `codec:"i" json:"-"`
	// Used is set once an attempt has ended in the directory. Before that, the run may still move to another node.
	Used bool `codec:"us,omitempty" json:"-"`
	// Filled is set once a shard has succeeded in the directory. An empty directory must not take its place then.
	Filled bool `codec:"f,omitempty" json:"-"`
	// Shared is true if the directory belongs to the run that called this run.
	Shared bool `codec:"s,omitempty" json:"shared,omitempty"`
	// Expired is true if the directory was removed because of its age, although the run is still kept.
	Expired bool `codec:"e,omitempty" json:"expired,omitempty"`
}

// InUse reports whether there is a workspace, and it may contain results of the run.
func (w *Workspace) InUse() bool { return w != nil && w.Used }

// UsesWorkspace reports whether a task needs the workspace of its run: it starts a process in it, or calls a job that
// may share it.
func (s *JobSpec) UsesWorkspace(t *Task) bool {
	return s.Workspace && !t.NoWorkspace && (t.DriverKind().Process || t.CallsJob() && t.Shards == nil)
}

// WorkspaceUser returns the user of the processes that share the job's workspace. ok is false if there is no such process.
func (s *JobSpec) WorkspaceUser() (user string, ok bool) {
	for i := 0; s.Workspace && i < len(s.Tasks); i++ {
		if t := &s.Tasks[i]; s.UsesWorkspace(t) && t.DriverKind().Process {
			return t.User, true
		}
	}
	return "", false
}

// SharesWorkspaceWith reports whether a called job may work in the job's workspace. Files are not shared between jobs
// that run as different users, because the author of one may have fewer rights.
func (s *JobSpec) SharesWorkspaceWith(called *JobSpec) bool {
	_, wanted := called.WorkspaceUser()
	_, gained := called.GainedUser(s)
	_, lost := s.GainedUser(called)
	return wanted && !gained && !lost
}

// workspace checks that the tasks of a job can share a directory on one node.
func (v *validator) workspace(s *JobSpec) {
	if !s.Workspace {
		return
	}
	if len(s.Files) > MaxFiles {
		return // that is reported elsewhere, and would make this check slow
	}
	user, used := s.WorkspaceUser()
	if !used {
		v.add("workspace", "no task starts a process in it: remove workspace")
	}
	contents := map[string]string{}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if !s.UsesWorkspace(t) || !t.DriverKind().Process {
			continue
		}
		for _, f := range s.FilesOf(t) {
			if other, seen := contents[f.Name]; seen && other != f.Content {
				v.add(taskPath(t)+" file", "an earlier task writes a different file %.64q into the same workspace: give them different names", f.Name)
			}
			contents[f.Name] = f.Content
		}
		switch {
		case t.Shards.ForEachNode():
			v.add(taskPath(t)+" shards per_node", "a workspace is on one node: set workspace = false in this task")
		case t.User != user:
			v.add(taskPath(t)+" user", "the tasks that share a workspace must have one user, and an earlier task has user = %q: use the same, or set workspace = false in this task", user)
		}
	}
}

// FinishesWorkspaces reports whether a node that is being drained still takes the tasks of runs whose workspace it has.
func (n *Node) FinishesWorkspaces(now Time) bool {
	return n.Status.Drains() && (n.EvictAt == 0 || now < n.EvictAt)
}
