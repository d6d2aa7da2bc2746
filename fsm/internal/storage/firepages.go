package storage

import (
	"bytes"
	"math"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// firePages is the storage of the ledger. Its one index has pages of rows. The key of a page is that of a fire of
// its job, no later than its first row and later than all rows of the page before.
type firePages struct{ index *Index }

// Paged makes a table of fires store its rows in ledger pages.
func Paged(l *Layout) *Layout {
	l.pages = &firePages{l.Indexes[0]}
	return l
}

// splitFireKey returns the parts of what rowkey.Fire makes; false if key is less than that.
func splitFireKey(key []byte) (job []byte, t model.Time, ok bool) {
	job = rowkey.LeadingTexts(key, 2)
	if job == nil || len(key) != len(job)+rowkey.NumberSize {
		return nil, 0, false
	}
	return job, rowkey.TimeOf(key[len(job):]), true
}

// pageFor returns the page in which the fire of a key belongs, with the page's key; the page is nil if there is none yet.
func (x firePages) pageFor(s *memstore.Snapshot, key []byte) (*ledger.Page, string) {
	for at, p := range s.Descend(x.index.Number, key) {
		if len(at) == len(key) && at[:len(at)-rowkey.NumberSize] == string(key[:len(key)-rowkey.NumberSize]) {
			return p.(*ledger.Page), at
		}
		break
	}
	return nil, ""
}

func (x firePages) stored(s *memstore.Snapshot, key []byte) any {
	if p, _ := x.pageFor(s, key); p != nil {
		if i, found := p.Search(rowkey.TimeOf(key[len(key)-rowkey.NumberSize:])); found {
			return p.Row(i)
		}
	}
	return nil
}

func (x firePages) ascend(s *memstore.Snapshot, prefix, start []byte, yield func(any) bool) {
	first, skip := start, 0
	if _, t, ok := splitFireKey(start); ok {
		if p, at := x.pageFor(s, start); p != nil {
			first = []byte(at)
			skip, _ = p.Search(t)
		}
	}
	for _, page := range s.Ascend(x.index.Number, prefix, first) {
		p := page.(*ledger.Page)
		for i := skip; i < p.Len(); i++ {
			if !yield(p.Row(i)) {
				return
			}
		}
		skip = 0
	}
}

func (x firePages) descend(s *memstore.Snapshot, start []byte, yield func(any) bool) {
	job, t, bounded := splitFireKey(start)
	for at, page := range s.Descend(x.index.Number, start) {
		p := page.(*ledger.Page)
		own := bounded && bytes.HasPrefix([]byte(at), job)
		for i := p.Len() - 1; i >= 0; i-- {
			if (!own || p.Entry(i).At <= t) && !yield(p.Row(i)) {
				return
			}
		}
		bounded = false // only the first page can have later rows
	}
}

func (x firePages) write(db *memstore.DB, key []byte, before, after any, changed func(before, after any)) {
	db.Touch(x.index.Number, key)
	p, pageKey := x.pageFor(db.Draft(), key)
	at := []byte(pageKey)
	if after == nil {
		x.replace(db, at, p, p.Without(before.(*model.Fire).ScheduledAt), changed)
		return
	}
	f := after.(*model.Fire)
	if p == nil {
		at = rowkey.Fire(f.JobKey(), math.MinInt64)
	}
	first, second := p.With(f)
	x.replace(db, at, p, first, changed)
	if second != nil {
		x.replace(db, KeyOfPage(second), nil, second, changed)
	}
}

// KeyOfPage returns the key of the first fire of a page.
func KeyOfPage(p *ledger.Page) []byte { return rowkey.Fire(p.Job, p.Entry(0).At) }

// replace puts one page in the place of another, and reports that. Either may be nil.
func (x firePages) replace(db *memstore.DB, key []byte, old, next *ledger.Page, changed func(before, after any)) {
	switch {
	case old == next:
	case next == nil:
		db.Delete(x.index.Number, key)
		changed(old, nil)
	case old == nil:
		db.Set(x.index.Number, key, next)
		changed(nil, next)
	default:
		db.Set(x.index.Number, key, next)
		changed(old, next)
	}
}
