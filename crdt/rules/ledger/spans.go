package ledger

import (
	"cmp"
	"iter"
	"math"
	"time"

	"coop/crdt/table"
)

// spanFanout is the number of parts of a stored [Span].
const spanFanout = 16

// Span summarizes consecutive entries of an account, so that a statement need not read them all. The ledger stores
// one for every 16 entries, one for every 256, and so on.
type Span struct {
	_                struct{} `cbor:",toarray"`
	First, End       uint64   // the number of the first entry, and the number after the last
	Earliest, Latest int64    // the range of the entries' times, which are in no particular order
	In, Out          int64    // the total credits and the total debits, in minor units
	Days, Undated    Range    // the days of the entries that have one, and the times of the others; see [State.DayOf]
}

// Range holds the lowest and the highest of some numbers. If there are none, Min is above Max.
type Range struct {
	_        struct{} `cbor:",toarray"`
	Min, Max int64
}

var emptyRange = Range{Min: math.MaxInt64, Max: math.MinInt64}

func (r Range) union(o Range) Range { return Range{Min: min(r.Min, o.Min), Max: max(r.Max, o.Max)} }

// ByDay returns s as if each entry that has a day of its own had been made at noon of that day in a time zone.
func (s Span) ByDay(zone *time.Location) Span {
	if s.Days != emptyRange {
		noon := func(day int64) int64 { return time.Date(1970, 1, 1+int(day), 12, 0, 0, 0, zone).UnixMilli() }
		s.Earliest, s.Latest = min(s.Undated.Min, noon(s.Days.Min)), max(s.Undated.Max, noon(s.Days.Max))
	}
	return s
}

// spanKey identifies a stored [Span] by its first entry and its length.
type spanKey struct {
	_     struct{} `cbor:",toarray"`
	First EntryKey
	Len   uint64
}

// Compare orders keys by first entry, then by length.
func (k spanKey) Compare(o spanKey) int {
	return cmp.Or(k.First.Compare(o.First), cmp.Compare(k.Len, o.Len))
}

// Index returns the table behind [State.Spans], for storing it in a cache. It is derived from the entries, and no
// rule reads it, so [State.WriteTo] leaves it out.
func (s *State) Index() table.Any { return table.Of(&s.spans) }

// Spans iterates over spans that together hold each entry of an account once, in order or backward. It breaks up
// every span of several entries for which split returns true. The cost grows with the number of those, and with the
// logarithm of the number of entries.
func (s *State) Spans(k AccountKey, backward bool, split func(Span) bool) iter.Seq[Span] {
	return func(yield func(Span) bool) {
		entries := s.Account(k).Entries
		length := uint64(spanFanout)
		for length < entries {
			length *= spanFanout
		}
		var visit func(first, length uint64) bool
		visit = func(first, length uint64) bool {
			if first >= entries {
				return true
			}
			if span, ok := s.span(k, first, length); ok && (length == 1 || !split(span)) {
				return yield(span)
			}
			if length == spanFanout && !backward { // one scan costs less than a lookup for each entry
				return s.yieldEntries(k, first, first+length, yield)
			}
			part := length / spanFanout
			for i := uint64(0); i < spanFanout && part > 0; i++ {
				nth := i
				if backward {
					nth = spanFanout - 1 - i
				}
				if !visit(first+nth*part, part) {
					return false
				}
			}
			return true
		}
		visit(0, length)
	}
}

// yieldEntries yields the spans of the single entries from first to end-1, and reports whether to go on.
func (s *State) yieldEntries(k AccountKey, first, end uint64, yield func(Span) bool) bool {
	for at, e := range s.Entries.From(EntryKey{Account: k, Number: first}) {
		if at.Account != k || at.Number >= end {
			break
		}
		if !yield(s.spanOf(at.Number, e)) {
			return false
		}
	}
	return true
}

// Between iterates over the payments that an account's statement lists from one time until before another, with those
// times; see [Span.ByDay]. They are in Unix milliseconds.
func (s *State) Between(k AccountKey, zone *time.Location, from, until int64) iter.Seq2[int64, Payment] {
	overlaps := func(e Span) bool {
		e = e.ByDay(zone)
		return e.Latest >= from && e.Earliest < until
	}
	return func(yield func(int64, Payment) bool) {
		for e := range s.Spans(k, false, overlaps) {
			if overlaps(e) && !yield(e.ByDay(zone).Earliest, s.PaymentAt(k, e.First)) {
				return
			}
		}
	}
}

// PaymentAt returns the payment behind an account's entry.
func (s *State) PaymentAt(k AccountKey, entry uint64) Payment {
	e, _ := s.Entries.Get(EntryKey{Account: k, Number: entry})
	p, _ := s.Payments.Get(e.Payment)
	return p
}

// span returns a stored span, or that of a single entry.
func (s *State) span(k AccountKey, first, length uint64) (Span, bool) {
	at := EntryKey{Account: k, Number: first}
	if length > 1 {
		return s.spans.Get(spanKey{First: at, Len: length})
	}
	e, ok := s.Entries.Get(at)
	return s.spanOf(first, e), ok
}

func (s *State) spanOf(first uint64, e Entry) Span {
	span := Span{First: first, End: first + 1, Earliest: e.Time, Latest: e.Time, In: max(e.Change, 0),
		Out: max(-e.Change, 0), Days: emptyRange, Undated: Range{Min: e.Time, Max: e.Time}}
	if day := s.DayOf(e.Payment); day != 0 {
		span.Days = Range{Min: day, Max: day}
		span.Undated = emptyRange
	}
	return span
}

// indexEntries stores the spans that end with an account's newest entry, given its number of entries.
func (s *State) indexEntries(k AccountKey, entries uint64) {
	for length := uint64(spanFanout); entries%length == 0; length *= spanFanout {
		sum := Span{First: entries - length, End: entries, Earliest: math.MaxInt64, Latest: math.MinInt64,
			Days: emptyRange, Undated: emptyRange}
		for first := sum.First; first < entries; first += length / spanFanout {
			part, ok := s.span(k, first, length/spanFanout)
			if !ok { // the ledger was read without its index
				return
			}
			sum.Earliest, sum.Latest = min(sum.Earliest, part.Earliest), max(sum.Latest, part.Latest)
			sum.In += part.In
			sum.Out += part.Out
			sum.Days = sum.Days.union(part.Days)
			sum.Undated = sum.Undated.union(part.Undated)
		}
		s.spans.Put(spanKey{First: EntryKey{Account: k, Number: sum.First}, Len: length}, sum)
	}
}
