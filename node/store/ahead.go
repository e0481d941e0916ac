package store

import "coop/crdt/record"

// aheadMost is how many records are read ahead at most: 4 MiB of the longest.
const aheadMost = 64

// Ahead reads records for one goroutine. The longer it is asked for one behind the other, the more it reads at once:
// to find a place costs Badger ten times as much as to go on from there.
type Ahead struct {
	Store *Store
	from  int
	run   []*record.Record
	as    int64 // how often bodies had been replaced then
}

// Record is that of the store.
func (a *Ahead) Record(pos int) (*record.Record, error) {
	if now := a.Store.replaced.Load(); now != a.as {
		a.run, a.as = nil, now
	}
	at := pos - a.from
	if at >= 0 && at < len(a.run) {
		return a.run[at], nil
	}
	positions := []int{pos}
	if near := at >= 0 && at < len(a.run)+aheadMost/4; near {
		for next := pos + 1; next < min(pos+2*len(a.run), pos+aheadMost, a.Store.Count()); next++ {
			positions = append(positions, next)
		}
	}
	a.from, a.run = pos, nil
	err := a.Store.Read(positions, func(_ int, raw Raw) error {
		r, err := raw.Record()
		if err == nil {
			a.run = append(a.run, r)
		}
		return err
	})
	if len(a.run) == 0 { // damage further on is told to who asks for that
		return nil, err
	}
	return a.run[0], nil
}
