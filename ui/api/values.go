package api

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/service/work"
)

// Amount is a decimal amount in a unit.
type Amount struct {
	Amount string `json:"amount"`
	Unit   string `json:"unit"`
}

// AmountOf converts minor units for a response.
func (pr *Presenter) AmountOf(n int64, unit string) Amount {
	return Amount{pr.FormatAmount(n, unit), unit}
}

// FormatAmount formats minor units as a decimal number for programs, without the unit.
func (pr *Presenter) FormatAmount(n int64, unit string) string {
	u, _ := pr.State.People.Unit(unit)
	return ledger.FormatAmount(n, u)
}

// FormatSum formats an amount with its unit, for display.
func (pr *Presenter) FormatSum(n int64, unit string) string {
	return pr.Speaker.Amount(reason.Amount{N: n, Unit: unit})
}

// Worked is a time worked.
type Worked struct {
	Minutes int64  `json:"minutes"`
	Hours   string `json:"hours"` // the same as hours and minutes, such as "7:30"
}

// WorkedOf converts a number of minutes for a response.
func WorkedOf(minutes int64) Worked { return Worked{minutes, work.FormatMinutes(minutes)} }

// MaxTimeAhead is how far in the future a timestamp may be and still count for sorting. Without it a false date would
// stay at the top permanently.
const MaxTimeAhead = 24 * time.Hour

// SortableTime returns the key for sorting by time: ms, or 0 if it is too far in the future.
func (pr *Presenter) SortableTime(ms int64) int64 {
	if ms > pr.Now.Add(MaxTimeAhead).UnixMilli() {
		return 0
	}
	return ms
}

// OptionalTime converts Unix milliseconds for a response. It returns nil for 0.
func OptionalTime(ms int64) *time.Time {
	if ms == 0 {
		return nil
	}
	t := time.UnixMilli(ms).UTC()
	return &t
}

// OptionalID returns a pointer to id, or nil if it is zero.
func OptionalID(id record.ID) *record.ID {
	if id == (record.ID{}) {
		return nil
	}
	return &id
}
