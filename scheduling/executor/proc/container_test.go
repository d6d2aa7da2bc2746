package proc

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman/podmantest"
)

// containers is a Manager with the real podman.
type containers struct {
	*harness
	store *podmantest.Store
}

func newContainers(t *testing.T, uid int) containers {
	t.Helper()
	store := podmantest.New(t, uid)
	h := newHarness(t, Options{HasInit: true})
	if err := h.Containers(); err != nil {
		t.Skipf("this host runs no containers: %v", err)
	}
	return containers{h, store}
}

func inContainer(id, script string, env []string) StartRequest {
	return StartRequest{
		ID: id, Argv: []string{Podman}, Env: append([]string{"PATH=" + defaultPath}, env...),
		Container: &podman.Container{Image: podmantest.Image, Pull: "never", Network: "none", Entrypoint: "sh", Args: []string{"-c", script}},
	}
}

func (c containers) request(id, script string) StartRequest {
	req := inContainer(id, script, c.store.Env)
	req.OutputDir = c.t.TempDir()
	return req
}

// sleeping is a script with a daemon. It ends only by a signal, and prints "up" once it is ready for one.
const sleeping = "setsid sleep 86391 & echo up; sleep 86391 & while :; do wait; done"

// sleepers returns the processes that sleeping has started.
func sleepers(t testing.TB) (pids []int) {
	t.Helper()
	all, err := processes()
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range all {
		if line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", p.pid)); string(line) == "sleep\x0086391\x00" {
			pids = append(pids, p.pid)
		}
	}
	return pids
}

// up starts a request whose script ends in sleeping.
func (c containers) up(req StartRequest) {
	c.t.Helper()
	c.start(req)
	eventually(c.t, "output while it runs", func() bool {
		if len(c.results) > 0 {
			r := c.result()
			c.t.Fatalf("%+v: %s %s", r.ExitResult, r.Error, r.Tail)
		}
		return readAll(c.t, req.OutputDir, Stdout) == "up\n" && len(sleepers(c.t)) == 2
	})
}

func (c containers) kill(id string) Result {
	c.t.Helper()
	if err := c.Kill(ctx, id, ReasonCancelled); err != nil {
		c.t.Fatal(err)
	}
	return c.result()
}

func (c containers) wantNothingLeft() {
	c.t.Helper()
	if pids, left := sleepers(c.t), c.store.Left(); len(pids) > 0 || left != "" {
		c.t.Errorf("left: processes %v, in the store %q", pids, left)
	}
}

//rota:suite system
func TestContainer(t *testing.T) {
	c := newContainers(t, 0)
	shared, mask := t.TempDir(), 0o027
	if err := os.Chmod(shared, 0o777); err != nil {
		t.Fatal(err)
	}
	req := c.request("a", `echo "$OWN|$A|$LINES_|$CONTAINERS_CONF|$PWD|$(id -u)|$(umask)|$0"; grep NoNewPrivs /proc/self/status >&2; echo x > file; exit 125`)
	req.Umask, req.NoNewPrivs = &mask, true
	req.Container.Args = append(req.Container.Args, "--help")
	req.Container.Env = []string{`A= "a" #b `, "LINES_=1\n2", "CONTAINERS_CONF=/none"}
	req.Container.User, req.Container.Dir, req.Container.Volumes = "12:34", "/data", []string{shared + ":/data"}
	if r := c.run(req); r.Outcome != model.AttemptFailed || r.ExitCode != 125 || r.Error != "" || r.Note != "" {
		t.Errorf("%+v: %s", r.ExitResult, r.Tail)
	}
	out, errs := readAll(t, req.OutputDir, Stdout), readAll(t, req.OutputDir, Stderr)
	if out != "image| \"a\" #b |1\n2|/none|/data|12|0027|--help\n" || errs != "NoNewPrivs:\t1\n" {
		t.Errorf("stdout %q, stderr %q", out, errs)
	}
	if _, err := os.Stat(filepath.Join(shared, "file")); err != nil {
		t.Error(err)
	}
	req = c.request("b", "")
	req.Container.Entrypoint, req.Container.Args = "", nil
	if r := c.run(req); r.Outcome != model.AttemptSucceeded || string(r.Tail) != "of the image\n" {
		t.Errorf("%+v: %s %s", r.ExitResult, r.Error, r.Tail)
	}
	c.wantNothingLeft()
}

//rota:suite system
func TestContainerThatCannotStart(t *testing.T) {
	c := newContainers(t, 0)
	for want, change := range map[string]func(*StartRequest){
		"localhost/none: image not known": func(r *StartRequest) { r.Container.Image = "localhost/none" },
		"/no/such: no such file":          func(r *StartRequest) { r.Container.Volumes = []string{"/no/such:/x"} },
		`"/nowhere" does not exist`:       func(r *StartRequest) { r.Container.Dir = "/nowhere" },
		"LD_PRELOAD has a line break":     func(r *StartRequest) { r.Container.Env = []string{"LD_PRELOAD=a\nb"} },
		"GCONV_PATH has a line break":     func(r *StartRequest) { r.Container.Env = []string{"GCONV_PATH=/a:\n"} },
		`"podman" is not in PATH`:         func(r *StartRequest) { r.Env = []string{"PATH=/none"} },
	} {
		req := c.request(want, "echo ran")
		change(&req)
		if r := c.run(req); r.Outcome != model.AttemptStartFailed || !strings.Contains(r.Error, want) {
			t.Errorf("%s: %+v: %s", want, r.ExitResult, r.Error)
		}
	}
	c.wantNothingLeft()
}

// forgetful is a podman that starts a container and then fails to record that, as on a full disk.
const forgetful = `#!/bin/sh
[ "$2" = start ] || exec %[1]s "$@"
for name; do :; done
%[1]s "$1" init "$name" >/dev/null
set -- $(%[1]s inspect --format '{{.OCIRuntime}} {{.Id}}' "$name")
"$1" start "$2"
%[1]s wait "$name" >/dev/null
exit 125
`

// TestContainerThatRanUnrecorded is no failed start: that would run again elsewhere, and use up no try.
//
//rota:suite system
func TestContainerThatRanUnrecorded(t *testing.T) {
	c, dir := newContainers(t, 0), t.TempDir()
	program, _ := exec.LookPath(Podman) // it was found before
	if err := os.WriteFile(filepath.Join(dir, Podman), fmt.Appendf(nil, forgetful, program), 0o755); err != nil {
		t.Fatal(err)
	}
	req := c.request("a", "echo > /data/ran")
	req.Container.Volumes = []string{dir + ":/data"}
	req.Env[0], req.Timeout = "PATH="+dir+":"+defaultPath, waitTimeout/2
	r := c.run(req)
	if _, err := os.Stat(filepath.Join(dir, "ran")); err != nil || r.Outcome != model.AttemptFailed {
		t.Errorf("%v, %+v: %s %s", err, r.ExitResult, r.Error, r.Tail)
	}
	c.wantNothingLeft()
}

func TestNoContainerWithoutControlGroups(t *testing.T) {
	h := newHarness(t, Options{HasInit: true})
	groups := h.groups
	defer func() { _ = groups.Close() }()
	h.groups = cgroup.None(h.log)
	req := inContainer("a", "", nil)
	req.Argv = []string{"true"}
	if r := h.run(req); r.Outcome != model.AttemptStartFailed || !strings.Contains(r.Error, errNoGroup.Error()) || h.Containers() == nil {
		t.Errorf("%+v", r)
	}
}

//rota:suite system
func TestContainerIsFenced(t *testing.T) {
	for name, uid := range map[string]int{"root": 0, "rootless": 54321} {
		t.Run(name, func(t *testing.T) {
			c := newContainers(t, uid)
			for trap, grace := range map[string]time.Duration{"echo term; exit 3": time.Hour, "echo term": 300 * time.Millisecond} {
				req := c.request(trap, "trap '"+trap+"' TERM; "+sleeping)
				req.User, req.Grace, req.Container.Env = fmt.Sprintf("%d:%[1]d", uid), grace, []string{"SECRET=s3cr3t"}
				c.up(req)
				c.wantInside(trap)
				r := c.kill(trap)
				if r.Outcome != model.AttemptCancelled || string(r.Tail) != "up\nterm\n" || (r.ExitCode == 3) != strings.Contains(trap, "exit") {
					t.Errorf("%s: %+v: %s %q", trap, r.ExitResult, r.Error, r.Tail)
				}
				c.wantNothingLeft()
			}
		})
	}
}

// wantInside checks that the container is in the attempt's group and below this process.
func (c containers) wantInside(id string) {
	c.t.Helper()
	c.mu.Lock()
	members := c.attempts[id].group.Members()
	c.mu.Unlock()
	for _, pid := range sleepers(c.t) {
		p, there := readStat(pid)
		for there && p.pid != os.Getpid() {
			p, there = readStat(p.ppid)
		}
		if !there || !slices.Contains(members, pid) {
			c.t.Errorf("process %d: below this one: %t; the group has %v", pid, there, members)
		}
	}
	for _, pid := range members {
		if line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)); strings.Contains(string(line), "s3cr3t") {
			c.t.Errorf("a value is on a command line: %q", line)
		}
	}
}

// The timeouts meet the start at its different steps.
//
//rota:suite system
func TestContainerEndedWhileItStarts(t *testing.T) {
	c := newContainers(t, 0)
	for _, ms := range []time.Duration{1, 100, 200, 300, 450} {
		req := c.request(ms.String(), sleeping)
		req.Timeout, req.Grace = ms*time.Millisecond, time.Hour
		if r := c.run(req); r.Outcome != model.AttemptTimeout {
			t.Errorf("%d ms: %+v: %s", ms, r.ExitResult, r.Error)
		}
		c.wantNothingLeft()
	}
}

// A pull that hangs does not hold up the start, and ends with the attempt.
//
//rota:suite system
func TestContainerSlowPull(t *testing.T) {
	c := newContainers(t, 0)
	registry, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer registry.Close()
	req := c.request("a", "true")
	req.Container.Image, req.Container.Pull, req.Grace = registry.Addr().String()+"/slow:1", "", time.Hour
	c.start(req)
	_ = registry.SetDeadline(time.Now().Add(waitTimeout))
	conn, err := registry.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if r := c.kill("a"); r.Outcome != model.AttemptCancelled || r.Signal != "SIGTERM" {
		t.Errorf("%+v: %s", r.ExitResult, r.Error)
	}
	c.wantNothingLeft()
}

//rota:suite system
func TestContainerLimits(t *testing.T) {
	c := newContainers(t, 0)
	if caps := c.Capabilities(); len(caps.Controllers) < 3 {
		t.Skipf("this host keeps no limits: %s", caps.Reason)
	}
	limited := func(id, script string) Result {
		req := c.request(id, script)
		req.CPU, req.Memory, req.Pids = 1, model.MinContainerMemory, model.MinContainerPids
		return c.run(req)
	}
	if r := limited("enough", "echo ran"); r.Outcome != model.AttemptSucceeded || r.Note != "" {
		t.Errorf("%+v: %s %s", r.ExitResult, r.Error, r.Tail)
	}
	if r := limited("memory", "tail /dev/zero"); !r.OOM || !strings.Contains(r.Error, "out of memory (limit 32 MiB)") {
		t.Errorf("%+v: %s", r.ExitResult, r.Error)
	}
	if r := limited("pids", "i=0; while [ $((i+=1)) -lt 60 ]; do sleep 86391 & done"); r.Outcome != model.AttemptFailed || !strings.Contains(string(r.Tail), "can't fork") {
		t.Errorf("%+v: %s %s", r.ExitResult, r.Error, r.Tail)
	}
	c.wantNothingLeft()
}

//rota:suite system
func TestContainerDiesWithItsMonitor(t *testing.T) {
	c := newContainers(t, 0)
	c.up(c.request("a", sleeping))
	if err := unix.Kill(c.pid("a"), unix.SIGKILL); err != nil {
		t.Fatal(err)
	}
	if r := c.result(); r.Outcome != model.AttemptFailed || len(sleepers(t)) > 0 {
		t.Errorf("%+v, alive: %v", r.ExitResult, sleepers(t))
	}
	c.run(c.request("the next one removes it", "true"))
	c.wantNothingLeft()
}

// containerHolder names the directory of a test binary that holds a container until it is killed.
const containerHolder = "PROC_TEST_CONTAINER"

func holdContainer(dir string) int {
	m, err := New(context.Background(), Options{Dir: dir, HasInit: true})
	if err == nil {
		err = m.Start(context.Background(), inContainer("held", "trap '' TERM; "+sleeping, os.Environ()))
	}
	if err == nil {
		<-time.After(time.Minute)
	}
	fmt.Fprintln(os.Stderr, err)
	return 1
}

//rota:suite system
func TestContainerDiesWithTheSupervisor(t *testing.T) {
	c, dir := newContainers(t, 0), t.TempDir()
	holder := exec.CommandContext(t.Context(), os.Args[0])
	holder.Env, holder.Stderr = slices.Concat(os.Environ(), c.store.Env, []string{containerHolder + "=" + dir}), os.Stderr
	if err := holder.Start(); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the container runs", func() bool { return len(sleepers(t)) == 2 })
	_ = holder.Process.Kill()
	_ = holder.Wait()
	eventually(t, "its end, with no successor", func() bool { return len(sleepers(t)) == 0 && c.store.Left() == "" })
	c.stop()
	newHarness(t, Options{Dir: dir}) // removes the groups
}
