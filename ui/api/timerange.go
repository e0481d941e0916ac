package api

import (
	"math"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/view"
)

// TimeRange is a half-open interval in Unix milliseconds.
type TimeRange struct{ From, To int64 }

// Contains reports whether a time in Unix milliseconds lies in p.
func (p TimeRange) Contains(at int64) bool { return at >= p.From && at < p.To }

// ParseTimeRange parses the first and last day of a period. An empty string leaves that end open.
func ParseTimeRange(from, to string) (p TimeRange, err error) {
	p = TimeRange{math.MinInt64, math.MaxInt64}
	if from != "" {
		first, err := parse.Day(from)
		if err != nil {
			return p, parse.Or(err, reason.New("request/day", from))
		}
		p.From = first.UnixMilli()
	}
	if to != "" {
		last, err := parse.Day(to)
		if err != nil {
			return p, parse.Or(err, reason.New("request/day", to))
		}
		p.To = parse.NextDay(last).UnixMilli()
	}
	return p, nil
}

// DayRange returns the local day that contains at.
func DayRange(at time.Time) TimeRange {
	begins := view.LocalDay(at)
	return TimeRange{From: begins.UnixMilli(), To: parse.NextDay(begins).UnixMilli()}
}

// Divides reports whether the statement of p may treat the entries of a span differently, because they lie on both
// sides of an end of p, or because only some of them are committed. committed is the number of committed entries.
func (p TimeRange) Divides(e ledger.Span, committed uint64) bool {
	crosses := func(at int64) bool { return e.Earliest < at && at <= e.Latest }
	return crosses(p.From) || crosses(p.To) || (e.First < committed && committed < e.End)
}

// Shows reports whether a span that p does not divide belongs in its statement. An uncommitted entry also appears in
// every later period, because it must not become part of a committed opening balance.
func (p TimeRange) Shows(e ledger.Span, final bool) bool {
	return p.Contains(e.Earliest) || (!final && e.Earliest < p.From)
}
