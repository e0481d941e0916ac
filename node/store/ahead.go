package store

import "coop/crdt/record"

// maxReadAhead is the number of records read at once, which is at most 4 MiB.
const maxReadAhead = 64

// Ahead reads records with read-ahead, for a single goroutine. The longer a
// sequential run of reads lasts, the more it fetches at once, because a seek
// costs Badger ten times as much as a step.
type Ahead struct {
	Store      *Store
	from       int // the position of run[0]
	run        []*record.Record
	generation int64 // Store.replaced at the time run was read
}

// Record is like [Store.Record].
func (a *Ahead) Record(pos int) (*record.Record, error) {
	if now := a.Store.replaced.Load(); now != a.generation {
		a.run = nil
		a.generation = now
	}
	at := pos - a.from
	if at >= 0 && at < len(a.run) {
		return a.run[at], nil
	}
	positions := []int{pos}
	if near := at >= 0 && at < len(a.run)+maxReadAhead/4; near {
		for next := pos + 1; next < min(pos+2*len(a.run), pos+maxReadAhead, a.Store.Count()); next++ {
			positions = append(positions, next)
		}
	}
	a.from = pos
	a.run = nil
	err := a.Store.Read(positions, func(_ int, raw Raw) error {
		r, err := raw.Record()
		if err == nil {
			a.run = append(a.run, r)
		}
		return err
	})
	if len(a.run) == 0 { // damage further ahead is reported when that record is requested
		return nil, err
	}
	return a.run[0], nil
}
