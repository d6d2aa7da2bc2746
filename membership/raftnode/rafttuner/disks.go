package rafttuner

import (
	"maps"

	"github.com/rota-scheduler/rota/fsm/model"
)

// How many consecutive looks must find a disk slow, or no longer slow, before that is recorded.
const (
	slowAfter      = 3
	recoveredAfter = 10
)

// diskPolicy counts, by node ID, the consecutive looks that have contradicted the log.
type diskPolicy map[string]int

// decide takes one look, and returns the periods that begin or end now. The period of a node that has stopped
// reporting ends.
func (p diskPolicy) decide(recorded []model.SlowDisk, voters map[string]bool, loads map[string]model.NodeLoad, now model.Time) (changes []model.SlowDisk) {
	before := maps.Clone(p)
	clear(p)
	persists := func(id string, looks int) bool {
		p[id] = (before[id] + 1) % looks
		return p[id] == 0
	}
	open := map[string]bool{}
	for _, d := range recorded {
		if d.Until != 0 {
			continue
		}
		open[d.Node] = true
		if loads[d.Node].LogWrite < model.SlowLogWrite/2 && persists(d.Node, recoveredAfter) {
			d.Until = now
			changes = append(changes, d)
		}
	}
	for id, load := range loads {
		if !open[id] && load.LogWrite >= model.SlowLogWrite && persists(id, slowAfter) {
			changes = append(changes, model.SlowDisk{Node: id, Voter: voters[id], LogWrite: load.LogWrite, From: now})
		}
	}
	return changes
}
