package model

// addWorker adds a scene in which node A is a worker. By default one fire is due at tick 2 and has no deadline, a lease
// lasts one tick, an attempt is lost after two, and the second attempt goes to B.
func (l *list) addWorker(name string, change func(c *Config, w *WorkerScene)) {
	c := Config{
		Name: name, Fires: 1, Due: [runs]uint8{2, 2}, Deadline: noDeadline, Lease: 1, StopAfter: 2, Until: 4,
		Worker: &WorkerScene{Attempts: 1},
	}
	change(&c, c.Worker)
	*l = append(*l, c)
}

// workerSlices adds the scenes in which relays lag and updates arrive late.
func (l *list) workerSlices() {
	lagging := func(w *WorkerScene) { w.LaggingRelays, w.SlowUpdates = true, true }
	l.addWorker("k:blocker", func(c *Config, w *WorkerScene) { lagging(w); c.Fires, c.Until = 2, 3 })
	l.addWorker("k:switch", func(c *Config, w *WorkerScene) { lagging(w); c.Until, w.Standby, w.Faults.Disconnect = 3, true, 1 })
	l.addWorker("k:restart", func(_ *Config, w *WorkerScene) { lagging(w); w.Attempts, w.Faults.Restart = 2, 1 })
	l.addWorker("k:long-switch", func(c *Config, w *WorkerScene) {
		lagging(w)
		c.Fires, c.Until, w.Standby, w.Faults.Disconnect, w.Faults.Restart = 2, 2, true, 1, 1
	})
}

// workerLeases adds the scenes in which relays hold heartbeats or fail.
func (l *list) workerLeases() {
	l.addWorker("k:held", func(c *Config, w *WorkerScene) { c.Until, c.Due[0], w.SlowBeats = 5, 3, true })
	l.addWorker("k:elect", func(_ *Config, w *WorkerScene) { w.SlowBeats, w.Faults.Election = true, 1 })
	clock := func(c *Config, w *WorkerScene) {
		c.Due[0], c.Deadline, c.Lease, c.StopAfter, c.Until = 3, 0, 2, 3, 4
		w.SlowBeats, w.Samples = true, true
	}
	l.addWorker("k:clock", clock)
	l.addWorker("k:clock-network", func(c *Config, w *WorkerScene) { clock(c, w); c.Until, w.SlowNetwork = 5, true })
	l.addWorker("k:standby", func(c *Config, w *WorkerScene) {
		c.Fires, c.Lease, c.StopAfter, c.Until = 2, 3, 4, 7
		w.Standby, w.Timely, w.LaggingRelays, w.SlowBeats, w.Faults.RelayFailure = true, true, true, true, 1
	})
	l.addWorker("k:long-standby", func(c *Config, w *WorkerScene) {
		c.Until, w.Standby, w.SlowBeats, w.LaggingRelays, w.Faults.RelayFailure, w.Faults.Election = 5, true, true, true, 1, 1
	})
}

// workerIdentities adds the scenes in which another machine claims to be node A.
func (l *list) workerIdentities() {
	l.addWorker("k:forge", func(_ *Config, w *WorkerScene) { w.SlowReports, w.Faults.Forgery = true, 1 })
	cloned := func(c *Config, w *WorkerScene) { c.Deadline, w.Attempts, w.Faults.Clone = 1, 2, 1 }
	l.addWorker("k:clone", cloned)
	l.addWorker("k:clone-wait", func(c *Config, w *WorkerScene) { cloned(c, w); c.Waits, c.Deadline = true, noDeadline })
	l.addWorker("k:clone-restart", func(c *Config, w *WorkerScene) { cloned(c, w); c.Until, w.Faults.Restart = 3, 1 })
	l.addWorker("k:reboot", func(c *Config, w *WorkerScene) {
		c.Deadline, w.Attempts, w.SlowReports, w.Faults.Reboot = 1, 2, true, 1
	})
	l.addWorker("k:reboot-wait", func(c *Config, w *WorkerScene) { c.Waits, w.Attempts, w.Faults.Reboot = true, 2, 1 })
	l.addWorker("k:long-clone", func(c *Config, w *WorkerScene) {
		cloned(c, w)
		w.SlowReports, w.Faults.Restart, w.Faults.Election = true, 1, 1
	})
}

// workerEverything adds the scenes with every delay and every fault of a worker, for random schedules.
func (l *list) workerEverything() {
	all := func(c *Config, w *WorkerScene) {
		c.Fires, c.Due, c.Deadline, c.Lease, c.StopAfter, c.Until = 2, [runs]uint8{5, 8}, 8, 3, 5, 30
		*w = WorkerScene{
			Standby: true, LaggingRelays: true, SlowUpdates: true, SlowBeats: true, SlowReports: true, Samples: true, SlowNetwork: true,
			Attempts: 3,
			Faults:   WorkerFaults{Restart: 2, Reboot: 1, Clone: 1, Disconnect: 2, RelayFailure: 1, Election: 1, Forgery: 1},
		}
	}
	l.addWorker("all-worker", all)
	l.addWorker("all-worker-wait", func(c *Config, w *WorkerScene) { all(c, w); c.Waits = true })
}
