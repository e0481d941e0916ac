package api

import (
	"math"
	"time"

	"coop/crdt/reason"
	"coop/internal/parse"
	"coop/node/view"
)

// timeRange is a half-open interval in Unix milliseconds.
type timeRange struct{ from, to int64 }

func (p timeRange) contains(at int64) bool { return at >= p.from && at < p.to }

// parseTimeRange parses the first and last day of a period. An empty string leaves that end open.
func parseTimeRange(from, to string) (p timeRange, err error) {
	p = timeRange{math.MinInt64, math.MaxInt64}
	if from != "" {
		first, err := parse.Day(from)
		if err != nil {
			return p, parse.Or(err, reason.New("request/day", from))
		}
		p.from = first.UnixMilli()
	}
	if to != "" {
		last, err := parse.Day(to)
		if err != nil {
			return p, parse.Or(err, reason.New("request/day", to))
		}
		p.to = parse.NextDay(last).UnixMilli()
	}
	return p, nil
}

// dayRange returns the local day that contains at.
func dayRange(at time.Time) timeRange {
	begins := view.LocalDay(at)
	return timeRange{from: begins.UnixMilli(), to: parse.NextDay(begins).UnixMilli()}
}
