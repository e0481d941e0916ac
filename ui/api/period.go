package api

import (
	"math"
	"time"

	"coop/crdt/listing"
	"coop/crdt/reason"
)

// period is a time from one moment on until before another, in unix milliseconds.
type period struct{ from, to int64 }

func (p period) has(at int64) bool { return at >= p.from && at < p.to }

// periodOf reads the first and the last day of a period; "": it has no such end.
func periodOf(from, to string) (p period, err error) {
	if p.from, err = parseDay(from, 0, math.MinInt64); err != nil {
		return p, err
	}
	p.to, err = parseDay(to, 1, math.MaxInt64)
	return p, err
}

// day reads a day, and returns when it begins, or days later, in unix milliseconds; otherwise
// where none was typed.
func parseDay(typed string, later int, otherwise int64) (int64, error) {
	if typed == "" {
		return otherwise, nil
	}
	at, ok := listing.ParseDay(typed, time.Local)
	if !ok {
		return 0, reason.New("request/day", typed)
	}
	return at.AddDate(0, 0, later).UnixMilli(), nil
}

// dayOf is the day of a moment on this computer.
func dayOf(at time.Time) period {
	begins := time.Date(at.Year(), at.Month(), at.Day(), 0, 0, 0, 0, time.Local)
	return period{from: begins.UnixMilli(), to: begins.AddDate(0, 0, 1).UnixMilli()}
}
