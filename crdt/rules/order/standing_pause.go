package order

import (
	"cmp"

	"coop/crdt/reason"
)

// PauseBody pauses its author's standing order for a series.
type PauseBody struct {
	Series string `field:"1"`
	Unit   string `field:"2"`
	Until  int64  `field:"3"` // Unix milliseconds, or 0 to resume it
}

// PausedUntil returns the end of the pause of the standing order that has a key in [State.Standing], or 0.
func (s *State) PausedUntil(key Key) int64 {
	until, _ := lookup(s.pauses, key)
	return until
}

// CollectedAt returns the time that a pause is compared with: an order's pickup, or else its deadline or its opening.
func (s *State) CollectedAt(o Order) int64 { return cmp.Or(s.PlanOf(o.ID).Pickup, o.ClosesAt, o.Time) }

func (x act) pause(b PauseBody) error {
	if err := cmp.Or(checkText("series", b.Series, 1, MaxTitleLen), x.checkUnit(b.Unit)); err != nil {
		return err
	}
	key := Key{In: SeriesID(x.People.Coop, b.Series, b.Unit), Of: x.By.ID}
	if !x.Standing.Has(key) {
		return reason.New("order/no-standing", b.Series)
	}
	x.pauses.Delete(key)
	if b.Until != 0 {
		x.pauses.Put(key, b.Until)
	}
	return checkRange("until", b.Until, 0, maxTime)
}

// isPaused reports whether a standing order skips the order o.
func (s *State) isPaused(o Order, standing Key) bool {
	until := s.PausedUntil(standing)
	return until != 0 && until > s.CollectedAt(o)
}
