package proc

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strconv"

	"golang.org/x/sys/unix"
)

// procStat holds fields of /proc/PID/stat. A PID can be reused, but pid and start together are unique until the next boot.
type procStat struct {
	pid, ppid, pgrp, session int
	state                    byte
	start                    uint64 // clock ticks since boot
}

// procKey identifies a process uniquely until the next boot.
type procKey struct {
	pid   int
	start uint64
}

func (p procStat) key() procKey { return procKey{p.pid, p.start} }

func (p procStat) dead() bool { return p.state == 'Z' || p.state == 'X' || p.state == 'x' }

// readStat reads the status of a process. It returns false if the process no longer exists.
func readStat(pid int) (procStat, bool) {
	var buf [1024]byte
	n, err := readProc("/proc/"+strconv.Itoa(pid)+"/stat", buf[:])
	if err != nil {
		return procStat{}, false
	}
	return parseStat(pid, buf[:n])
}

// parseStat parses the content of /proc/PID/stat. The command name is in parentheses, and may itself contain parentheses.
func parseStat(pid int, b []byte) (procStat, bool) {
	end := bytes.LastIndexByte(b, ')')
	if end < 0 {
		return procStat{}, false
	}
	f := bytes.Fields(b[end+1:])
	if len(f) < 20 || len(f[0]) != 1 {
		return procStat{}, false
	}
	p := procStat{pid: pid, state: f[0][0]}
	var errs [4]error
	p.ppid, errs[0] = strconv.Atoi(string(f[1]))
	p.pgrp, errs[1] = strconv.Atoi(string(f[2]))
	p.session, errs[2] = strconv.Atoi(string(f[3]))
	p.start, errs[3] = strconv.ParseUint(string(f[19]), 10, 64)
	for _, err := range errs {
		if err != nil {
			return procStat{}, false
		}
	}
	return p, true
}

// readProc reads the beginning of a small /proc file with three system calls.
func readProc(path string, buf []byte) (int, error) {
	fd, err := unix.Open(path, unix.O_RDONLY|unix.O_CLOEXEC, 0)
	if err != nil {
		return 0, err
	}
	defer unix.Close(fd)
	total := 0
	for total < len(buf) {
		n, err := unix.Read(fd, buf[total:])
		if err == unix.EINTR {
			continue
		}
		if err != nil {
			return total, err
		}
		if n == 0 {
			break
		}
		total += n
	}
	return total, nil
}

// processes lists every process of the host, dead ones included.
func processes() ([]procStat, error) {
	d, err := os.Open("/proc")
	if err != nil {
		return nil, fmt.Errorf("list processes: %w", err)
	}
	defer d.Close()
	names, err := d.Readdirnames(-1)
	if err != nil {
		return nil, fmt.Errorf("list processes: %w", err)
	}
	var out []procStat
	for _, name := range names {
		pid, err := strconv.Atoi(name)
		if err != nil {
			continue
		}
		if p, ok := readStat(pid); ok {
			out = append(out, p)
		}
	}
	return out, nil
}

// maxEnvironBytes limits how many bytes of a process's environment are searched for ROTA_MARK.
const maxEnvironBytes = 256 << 10

// markerOf returns the value of Marker in a process's environment. blank means that the environment is empty or
// unreadable, which also happens briefly during an exec or an exit.
func markerOf(pid int, buf []byte) (mark string, blank bool) {
	n, err := readProc("/proc/"+strconv.Itoa(pid)+"/environ", buf)
	if err != nil || n == 0 {
		return "", true
	}
	for kv := range bytes.SplitSeq(buf[:n], []byte{0}) {
		if v, ok := bytes.CutPrefix(kv, []byte(Marker+"=")); ok {
			mark = string(v) // use the last value, because the Manager appends its own at the end
		}
	}
	return mark, false
}

// signalProcess sends signals to p. It uses a pidfd and the start time to avoid a process that has reused the PID.
func signalProcess(p procStat, sigs ...unix.Signal) {
	fd, err := unix.PidfdOpen(p.pid, 0)
	if err != nil {
		return // the process has exited
	}
	defer unix.Close(fd)
	if now, ok := readStat(p.pid); !ok || now.start != p.start {
		return
	}
	for _, sig := range sigs {
		_ = unix.PidfdSendSignal(fd, sig, nil, 0) // fails if the process has exited
	}
}

// alive removes the dead processes from a list, in place.
func alive(all []procStat) []procStat {
	return slices.DeleteFunc(all, procStat.dead)
}

// closure returns the processes for which seed is true, and all their descendants.
func closure(all []procStat, seed func(procStat) bool) []procStat {
	children := make(map[int][]procStat, len(all))
	var queue []procStat
	seen := make(map[int]bool)
	for _, p := range all {
		children[p.ppid] = append(children[p.ppid], p)
		if seed(p) {
			queue = append(queue, p)
			seen[p.pid] = true
		}
	}
	for i := 0; i < len(queue); i++ {
		for _, c := range children[queue[i].pid] {
			if !seen[c.pid] {
				seen[c.pid] = true
				queue = append(queue, c)
			}
		}
	}
	return queue
}
