package fsm

// PruneHistory drops what is older than each job's history says, seen from At.
type PruneHistory struct {
	At   Time     `codec:"at"`
	Jobs []JobKey `codec:"j"`
}

func applyPruneHistory(c *change, cmd *PruneHistory) (any, error) {
	for _, key := range cmd.Jobs {
		if c.Job(key) == nil {
			continue
		}
		pruneJob(c, key, cmd.At)
	}
	return nil, nil
}

func pruneJob(c *change, key JobKey, now Time) {
	keep := c.historyOf(key).KeepFor()
	stats := c.statsFor(key)
	runs, fires := stats.Runs, stats.Fires
	for r := range c.Runs(key) {
		if r.State.Ended() && c.Outlived(r.EndedAt, now, keep) {
			c.deleteRun(r.ID)
			dropRunOf(stats, r)
		}
	}
	ahead := c.AheadOf(key, now) != nil // then those in between are the newest
	for f := range c.Fires(key) {
		if !c.Outlived(f.ScheduledAt, now, keep) {
			if ahead {
				continue
			}
			break
		}
		if f.Outcome != "" && !c.RunActive(f.RunID) {
			c.deleteFire(f)
			stats.Fires--
		}
	}
	if stats.Runs != runs || stats.Fires != fires {
		c.putStats(stats)
	}
}
