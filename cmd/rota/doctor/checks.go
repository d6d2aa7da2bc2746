package doctor

import (
	"context"
	"sync/atomic"
	"time"
)

// check is one subject. It may have several findings, or none where there is nothing to say.
type check struct {
	name string
	// settings: it is left out if they cannot be read.
	settings bool
	run      func(context.Context, *machine) []Finding
}

// checks lists all, in the order in which they are shown. Their names are stable: programs know them.
func checks() []check {
	return []check{
		{"settings", false, checkSettings},
		{"agent", true, checkAgent},
		{"name", true, checkName},
		{"key", true, checkKey},
		{"certificate", true, checkCertificates},
		{"address", true, checkAddress},
		{"ports", true, checkPorts},
		{"other-nodes", true, checkOthers},
		{"way-back", true, checkWayBack},
		{"clock", false, checkClock},
		{"time-zones", false, checkZones},
		{"disk", true, checkDisk},
		{"disk-speed", true, checkDiskSpeed},
		{"raft", true, checkRaft},
		{"raft-data", true, checkRaftData},
		{"format-hold", true, checkFormatHold},
		{"start", true, checkStart},
		{"limits", false, checkLimits},
		{"isolation", false, checkIsolation},
		{"podman", false, checkPodman},
		{"job-user", true, checkJobUser},
		{"oidc", true, checkOIDC},
		{"service", false, checkService},
	}
}

// examine runs the checks beside each other, and hands on what each has found in their order.
func examine(ctx context.Context, file string, sys system, emit func([]Finding) error) error {
	m, prepared := <-within(ctx, prepareLimit+time.Second, func(ctx context.Context) *machine {
		ctx, cancel := context.WithTimeout(ctx, prepareLimit)
		defer cancel()
		return prepare(ctx, file, sys)
	})
	if !prepared {
		return emit([]Finding{{Check: "settings", Result: Fail, Text: errHangs.Error(), Cure: "see \"mount\" and \"dmesg\" for a disk or a network file system that hangs"}})
	}
	m.back = shared(func() []backAnswer { return m.askBack(ctx) })
	all := checks()
	if m.cfg.Worker {
		all = workerChecks()
	}
	found := make([]<-chan []Finding, len(all))
	for i, c := range all {
		if c.settings && m.settingsErr != nil {
			continue
		}
		found[i] = within(ctx, checkLimit, func(ctx context.Context) []Finding { return c.run(ctx, m) })
	}
	left := ""
	for i, c := range all {
		if found[i] == nil {
			left += ", " + c.name
			continue
		}
		got, answered := <-found[i]
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if !answered {
			got = []Finding{fail("", "the check did not finish within %s, because the resource that it examines is not responding", checkLimit)}
		}
		for i := range got {
			got[i].Check = c.name
		}
		if err := emit(got); err != nil {
			return err
		}
	}
	if left == "" {
		return nil
	}
	return emit([]Finding{{Check: "settings", Result: Skip, Text: "skipped until the settings can be read: " + left[2:]}})
}

// shared is like sync.OnceValue, but its callers wait on a channel. A wait for a mutex would stop virtual time in tests.
func shared[T any](f func() T) func() T {
	var started atomic.Bool
	var value T
	done := make(chan struct{})
	return func() T {
		if !started.Swap(true) {
			value = f()
			close(done)
		}
		<-done
		return value
	}
}

// within runs f and hands on what it returns. The channel is closed without that at the end of the
// limit. An f that hangs in a system call stays behind until the process ends, which is soon.
func within[T any](ctx context.Context, limit time.Duration, f func(context.Context) T) <-chan T {
	ctx, cancel := context.WithTimeout(ctx, limit)
	result, passed := make(chan T, 1), make(chan T, 1)
	go func() { result <- f(ctx) }()
	go func() {
		defer cancel()
		defer close(passed)
		select {
		case r := <-result:
			passed <- r
		case <-ctx.Done():
			// One that heeds its context has something to say now.
			select {
			case r := <-result:
				passed <- r
			case <-time.After(grace):
			}
		}
	}()
	return passed
}

// grace is how long after its limit a check may take to say what it knows by then.
const grace = 500 * time.Millisecond
