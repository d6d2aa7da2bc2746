package cgroup

import "golang.org/x/sys/unix"

// Ref identifies a cgroup for one boot of the machine, even if its name is used again. The zero value is no group.
type Ref struct {
	Dir   string `json:"dir"`
	Inode uint64 `json:"inode"`
}

// RefTo returns the Ref of a directory, or the zero value if the directory does not exist.
func RefTo(dir string) Ref {
	var st unix.Stat_t
	if unix.Stat(dir, &st) != nil {
		return Ref{}
	}
	return Ref{Dir: dir, Inode: st.Ino}
}

// Ref returns the directory by which the group's processes are tracked.
func (g *Group) Ref() Ref {
	if g == nil || len(g.dirs) == 0 {
		return Ref{}
	}
	if g.slot != nil {
		return g.slot.ref
	}
	return RefTo(g.dirs[0])
}

// Exists reports whether the group still exists.
func (r Ref) Exists() bool { return r.Dir != "" && RefTo(r.Dir) == r }

// Members lists the processes in the group and below it, except the calling process.
func (r Ref) Members() []int {
	if !r.Exists() {
		return nil
	}
	return members(r.Dir)
}
