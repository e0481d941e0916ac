package node

import (
	"fmt"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/store"
	"coop/node/view"
	"coop/node/zone"
)

// foundingRecords is more than the number of records with which a new co-op adopts its rules.
const foundingRecords = 8

// MustUpgrade reports whether the co-op in a store is on rules before [view.WorkingRules]. It needs no keys and writes
// nothing, but may have to apply all records.
func MustUpgrade(s *store.Store) (isOld bool, err error) {
	defer func() {
		if p := recover(); p != nil { // a damaged record, which only a node can repair
			err = fmt.Errorf("reading the records: %v", p)
		}
	}()
	load := func(ref history.Ref) *record.Record {
		r, err := s.Record(int(ref))
		if err != nil {
			panic(err)
		}
		return r
	}
	if s.Count() == 0 {
		return false, nil
	}
	// Rules never go back, so the first records settle it for most co-ops.
	for _, count := range []int{min(s.Count(), foundingRecords), s.Count()} {
		c := coop.New(load)
		c.UseZones(zone.Find)
		if _, err := c.Restore(coop.Stored{Load: load, Records: count}); err != nil {
			return false, err
		}
		if c.People().Rules >= view.WorkingRules {
			return false, nil
		}
	}
	return true, nil
}
