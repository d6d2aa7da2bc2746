package archive

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// askAgainEvery is the pause after the other servers could not fill a gap.
	askAgainEvery   = 30 * time.Second
	holdingsTimeout = 3 * time.Second
	chunkTimeout    = 2 * time.Minute
)

// Peer is another server. Its functions call the methods of the same name there.
type Peer struct {
	ID       string
	Holdings func(context.Context) (Holdings, error)
	Export   func(context.Context, Request) (Chunk, error)
}

// fetchState is what this server has learned from the others.
type fetchState struct {
	// holdings has the latest response of each server by its ID, also of those that no longer respond.
	holdings map[string]Holdings
	// unfilled has the gaps that fillGaps has last seen. Some may have been filled since.
	unfilled []model.LogRange
}

// wanted returns the gaps whose records have not reached the age limit, oldest first.
func (a *Archive) wanted() []gap {
	return slices.DeleteFunc(a.contentsAt(a.cfg.Store.Read()).gaps(a.cfg.Now()), func(g gap) bool { return a.isTooOld(g.until) })
}

func (a *Archive) isTooOld(t model.Time) bool {
	return t.Add(model.Duration(a.cfg.MaxAge)) < a.cfg.Now()
}

func rangesOfGaps(gaps []gap) []model.LogRange {
	ranges := make([]model.LogRange, len(gaps))
	for i := range gaps {
		ranges[i] = gaps[i].LogRange
	}
	return ranges
}

// fillGaps fetches missing records from the other servers until ctx ends.
func (a *Archive) fillGaps(ctx context.Context) {
	var unfilled []model.LogRange
	var askAt time.Time
	for tick.Wait(ctx, maintainEvery) {
		gaps := rangesOfGaps(a.wanted())
		a.mu.Lock()
		a.fetches.unfilled = gaps
		a.mu.Unlock()
		if len(gaps) == 0 || len(subtract(gaps, unfilled)) == 0 && time.Now().Before(askAt) {
			continue
		}
		if a.checkRoom() == nil {
			a.fill(ctx, gaps)
		}
		unfilled, askAt = common(gaps, rangesOfGaps(a.wanted())), time.Now().Add(askAgainEvery)
	}
}

// fill fetches the parts of some gaps that other servers have. A part that one of them has expired counts as expired here
// too, unless another may still have it.
func (a *Archive) fill(ctx context.Context, gaps []model.LogRange) {
	asked := a.peers()
	peers, holdings := a.survey(ctx, asked)
	var held []model.LogRange
	for _, peer := range peers {
		held = append(held, holdings[peer.ID].Ranges...)
		for _, part := range common(gaps, holdings[peer.ID].Ranges) {
			if err := a.fetch(ctx, peer, part); err != nil && ctx.Err() == nil {
				a.cfg.Logger.Warn("cannot fetch a part of the archive; trying again later", "peer", a.cfg.Store.Read().NodeName(peer.ID), "error", err)
				break
			}
		}
		gaps = common(gaps, rangesOfGaps(a.wanted()))
	}
	a.writing.Lock()
	defer a.writing.Unlock()
	for _, h := range holdings {
		if len(peers) < len(asked) && !a.isTooOld(h.Expired.Until) {
			continue
		}
		for _, expired := range h.Expired.Ranges {
			for _, part := range common(gaps, []model.LogRange{expired}) {
				if !overlaps(common(gaps, held), model.LogRange{Cluster: part.Cluster, Last: part.Last}) {
					a.noteExpired(part, h.Expired.Until)
				}
			}
		}
	}
	if len(peers) == len(asked) && ctx.Err() == nil {
		a.noteLost(held)
	}
}

func (a *Archive) peers() []Peer {
	if a.cfg.Peers == nil {
		return nil
	}
	return a.cfg.Peers()
}

// survey asks some servers what they have, and returns those that have responded.
func (a *Archive) survey(ctx context.Context, asked []Peer) (peers []Peer, holdings map[string]Holdings) {
	ctx, cancel := context.WithTimeout(ctx, holdingsTimeout)
	defer cancel()
	var asking sync.WaitGroup
	var mu sync.Mutex
	holdings = map[string]Holdings{}
	for _, peer := range asked {
		asking.Go(func() {
			h, err := peer.Holdings(ctx)
			mu.Lock()
			defer mu.Unlock()
			if err == nil {
				peers, holdings[peer.ID] = append(peers, peer), h
			}
		})
	}
	asking.Wait()
	v := a.cfg.Store.Read()
	a.mu.Lock()
	defer a.mu.Unlock()
	known := maps.Clone(holdings)
	for id, h := range a.fetches.holdings {
		if _, responded := known[id]; !responded && v.Node(id) != nil {
			known[id] = h
		}
	}
	a.fetches.holdings = known
	return peers, holdings
}

// fetch copies a range that a peer has.
func (a *Archive) fetch(ctx context.Context, peer Peer, r model.LogRange) error {
	request := Request{Range: r}
	for !isEmpty(request.Range) {
		call, cancel := context.WithTimeout(ctx, chunkTimeout)
		chunk, err := peer.Export(call, request)
		cancel()
		if err != nil {
			return err
		}
		b, err := a.batchOf(request.Range, &chunk)
		if err == nil {
			b.continues = request.Resume != nil
			err = a.store(b)
		}
		if err != nil {
			return err
		}
		request.Range.After, request.Resume = chunk.Last, chunk.Resume
	}
	return nil
}

// required returns the gaps that some server should be able to fill. The files of a restored backup's cluster are optional,
// unless a server is known to have them.
func (a *Archive) required() []gap {
	var held []model.LogRange
	a.mu.Lock()
	for _, h := range a.fetches.holdings {
		held = append(held, h.Ranges...)
	}
	a.mu.Unlock()
	return slices.DeleteFunc(a.wanted(), func(g gap) bool { return g.FromBackup && !overlaps(held, g.LogRange) })
}

// UnfilledUntil returns the time up to which records are missing that this server is trying to fetch, or 0.
func (a *Archive) UnfilledUntil() model.Time {
	a.mu.Lock()
	unfilled := a.fetches.unfilled
	a.mu.Unlock()
	return a.missingUntil(unfilled)
}

// missingUntil returns the time up to which required records of some ranges are missing, or 0.
func (a *Archive) missingUntil(ranges []model.LogRange) (until model.Time) {
	if len(ranges) == 0 {
		return 0
	}
	for _, g := range a.required() {
		if overlaps(ranges, g.LogRange) {
			until = max(until, g.until)
		}
	}
	return until
}

// CheckRemoval returns an error that wraps model.ErrConflict if the server with the given ID may hold the only copy of
// some records. It contacts the other servers only if the local archive has a gap.
func (a *Archive) CheckRemoval(ctx context.Context, id string) error {
	gaps := rangesOfGaps(a.wanted())
	if len(gaps) == 0 {
		return nil
	}
	_, holdings := a.survey(ctx, a.peers())
	for peer, h := range holdings {
		if peer != id {
			gaps = subtract(gaps, h.Ranges)
		}
		if a.isTooOld(h.Expired.Until) {
			gaps = subtract(gaps, h.Expired.Ranges)
		}
	}
	a.mu.Lock()
	last, known := a.fetches.holdings[id]
	a.mu.Unlock()
	if !known {
		last.Ranges = rangesOfGaps(a.required())
	}
	if len(common(gaps, last.Ranges)) == 0 {
		return nil
	}
	return fmt.Errorf("%w: server %s may hold the only copy of some archived runs: start it, wait until "+
		`"rota health" reports no gap in the archive, and stop it again; to give up those runs, use --force`, model.ErrConflict, a.cfg.Store.Read().NodeName(id))
}
