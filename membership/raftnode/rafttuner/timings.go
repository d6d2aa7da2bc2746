package rafttuner

import "github.com/rota-scheduler/rota/fsm/model"

// How many consecutive looks must call for longer or for shorter timings before they change.
const (
	raiseAfter = 5
	lowerAfter = 120
)

// measurement is the worst that the voters report.
type measurement struct {
	roundTrip, logWrite model.Duration
	// incomplete: a voter has not reported, so the truth may be worse.
	incomplete bool
}

func measure(voters map[string]bool, loads map[string]model.NodeLoad) (m measurement) {
	for id := range voters {
		load, reported := loads[id]
		m.roundTrip, m.logWrite = max(m.roundTrip, load.VoterRoundTrip), max(m.logWrite, load.LogWrite)
		m.incomplete = m.incomplete || !reported
	}
	return m
}

func (m measurement) timings() model.RaftTimings {
	return model.RaftTimingsFor(m.roundTrip, m.logWrite)
}

// timingPolicy decides when the timings change.
type timingPolicy struct {
	// tooShort and tooLong count the consecutive looks that have found the timings so.
	tooShort, tooLong int
	// peak is the worst measurement while the timings have been too long.
	peak measurement
}

// decide takes one look, and returns new timings if they should change.
func (p *timingPolicy) decide(current model.RaftTimings, m measurement) (next model.MeasuredTimings, change bool) {
	// Timings are too long only if measurements that are half as bad again would also need less. Otherwise a
	// measurement near a threshold would move them up and down.
	padded := model.RaftTimingsFor(m.roundTrip+m.roundTrip/2, m.logWrite+m.logWrite/2)
	switch {
	case !current.Covers(m.timings()):
		*p = timingPolicy{tooShort: p.tooShort + 1}
		next = model.MeasuredTimings{RaftTimings: current.Max(m.timings()), RoundTrip: m.roundTrip, LogWrite: m.logWrite}
	case !m.incomplete && (padded.Heartbeat < current.Heartbeat || padded.Election < current.Election):
		peak := measurement{roundTrip: max(p.peak.roundTrip, m.roundTrip), logWrite: max(p.peak.logWrite, m.logWrite)}
		*p = timingPolicy{tooLong: p.tooLong + 1, peak: peak}
		next = model.MeasuredTimings{RaftTimings: peak.timings(), RoundTrip: peak.roundTrip, LogWrite: peak.logWrite}
	default:
		*p = timingPolicy{}
	}
	if p.tooShort < raiseAfter && p.tooLong < lowerAfter {
		return model.MeasuredTimings{}, false
	}
	*p = timingPolicy{}
	return next, next.RaftTimings != current
}
