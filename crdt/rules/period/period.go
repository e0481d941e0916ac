package period

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// PeriodNumber identifies an accounting period. The first is 1.
type PeriodNumber uint32

// Compare orders periods.
func (n PeriodNumber) Compare(o PeriodNumber) int { return cmp.Compare(n, o) }

// Month is a calendar month, counted from January of the year 0.
type Month int64

// Compare orders months by time.
func (m Month) Compare(o Month) int { return cmp.Compare(m, o) }

// MonthOf returns the month of a clause value such as 202701. A month outside 1 to 12 counts as the nearer
// of the two.
func MonthOf(yyyymm int64) Month { return Month(yyyymm/100*12 + min(max(yyyymm%100, 1), 12) - 1) }

// Start returns the first moment of the month in UTC.
func (m Month) Start() time.Time {
	return time.Date(int(m/12), time.Month(m%12+1), 1, 0, 0, 0, 0, time.UTC)
}

// Period is an accounting period. Its months say when the tellers close it. Entries belong to it by their
// position in the log, whatever their dates.
type Period struct {
	_      struct{} `cbor:",toarray"`
	Number PeriodNumber
	ID     record.ID // the cause of the payments that closing it makes
	First  Month
	Until  Month // the month after its last one

	// The remaining fields are set when it closes.
	ClosedBy record.ID // the act that closed it
	Time     int64     // the time of that act, in Unix milliseconds
	Digest   record.ID // of the closing balances; see [State.Digest]
	Signers  uint32    // number of auditors' signatures
}

// EndBody is the body with which a teller or a witness says that a period is over.
type EndBody struct {
	Period PeriodNumber `field:"1"`
	Until  Month        `field:"2"` // the [Period.Until] that the teller saw, or 0 for any

	Offset int64 `field:"3,since=5"` // milliseconds by which the co-op's time zone is behind UTC at the period's end
}

// Closed returns the number of closed periods, which is also that of the latest.
func (s *State) Closed() PeriodNumber { return PeriodNumber(s.Periods.Len()) }

// Open returns the period that closes next. It returns false if the bylaws set no periods.
func (s *State) Open(people *member.State) (Period, bool) {
	p, ok := s.openMonths(people)
	if ok {
		p.ID = ledger.DerivedID(people.Coop, "period", ledger.PartyOf(p.Number))
	}
	return p, ok
}

// openMonths is [State.Open] without the ID.
func (s *State) openMonths(people *member.State) (Period, bool) {
	first := people.Bylaws.Number(member.PeriodFirst)
	if first == 0 {
		return Period{}, false
	}
	last, _ := s.Periods.Get(s.Closed())
	p := Period{Number: last.Number + 1, First: max(last.Until, MonthOf(first))}
	p.Until = p.First + Month(people.Bylaws.Number(member.PeriodMonths))
	return p, true
}

// endKey identifies the subject of a teller's statement. Statements lapse if the bylaws move the period's end.
type endKey struct {
	_      struct{} `cbor:",toarray"`
	Period PeriodNumber
	Until  Month
}

// Compare orders keys by period, then by month.
func (k endKey) Compare(o endKey) int {
	return cmp.Or(k.Period.Compare(o.Period), cmp.Compare(k.Until, o.Until))
}

func (p Period) endKey() endKey { return endKey{Period: p.Number, Until: p.Until} }

// Closers returns the devices that have said that the open period is over.
func (s *State) Closers(open Period) member.Closers {
	closers, _ := s.ends.Get(open.endKey())
	return closers
}

// end applies the statement of a teller or a witness. One about a closed period does nothing, because slower
// devices write theirs in good faith.
func (e Env) end(r *record.Record, b EndBody) error {
	open, ok := e.Books.Open(e.People)
	switch {
	case e.Books.Periods.Has(b.Period) && (slices.Contains(e.People.Tellers, r.Device) || e.mayWitness(r.Device)):
		return nil
	case !ok:
		return reason.New("period/unset")
	case b.Period != open.Number:
		return reason.New("period/not-open", uint32(b.Period), uint32(open.Number))
	case b.Until != 0 && b.Until != open.Until:
		return reason.New("period/moved", uint32(b.Period))
	}
	closers, err := e.ClosersWith(open, r.Device)
	if err != nil {
		return err
	}
	e.Books.ends.Put(open.endKey(), closers)
	e.closeIfEnded(min(max(b.Offset, -maxZoneOffset), maxZoneOffset))
	return nil
}

// CloseIfEnded closes the open period if more than half of the current tellers have said that it is over,
// and it needs no witness.
func (e Env) CloseIfEnded() { e.closeIfEnded(0) }

func (e Env) closeIfEnded(offset int64) {
	if open, ok := e.Books.Open(e.People); ok && e.Books.Closers(open).Majority(e.People) && !e.NeedsWitness(open) {
		open.ClosedBy, open.Time = e.Act, e.Time
		e.Books.ends.Delete(open.endKey())
		e.close(open, open.Until.Start().UnixMilli()+offset)
	}
}

// close charges the periodic levies, redeems shares, and stores the accounts' figures. end is in Unix milliseconds.
func (e Env) close(p Period, end int64) {
	figures := map[ledger.AccountKey]*Figures{}
	update := func() {
		for k, a := range e.Ledger.Accounts.All() {
			if figures[k] != nil {
				continue
			}
			f := e.opening(k)
			isIdleJob := a.Balance == 0 && a.Entries == f.EndEntry && e.Ledger.IsJobAccount(k.Owner)
			if !isIdleJob {
				figures[k] = new(f)
			}
		}
		e.addEntries(figures)
	}
	update()
	e.startScheduledLevies(p.First) // they may have been decided before there were periods
	e.chargeLevies(p, figures, end)
	e.forgetLateChanges(end)
	e.startScheduledLevies(p.Until)
	e.redeemShares(p)
	update()
	for k, a := range e.Ledger.Accounts.All() {
		var f Figures
		if figures[k] != nil && (a.Entries > 0 || a.Balance != 0) {
			f = *figures[k]
			e.putFigures(FiguresKey{Period: p.Number, Account: k}, f)
		}
		e.Ledger.SetReceipts(k, f.Received)
	}
	p.Digest = e.Books.Digest(e.People.Coop, p.Number)
	e.Books.Periods.Put(p.Number, p)
}

// FiguresOf iterates over the accounts of a closed period, sorted by unit and owner. It leaves out accounts
// that had never been used by then, and those of jobs that were settled before it.
func (s *State) FiguresOf(n PeriodNumber) iter.Seq2[ledger.AccountKey, Figures] {
	return func(yield func(ledger.AccountKey, Figures) bool) {
		for k, f := range s.Figures.From(FiguresKey{Period: n}) {
			if k.Period != n || !yield(k.Account, f) {
				return
			}
		}
	}
}

// Digest computes the hash of a closed period's nonzero closing balances, which auditors sign.
func (s *State) Digest(coop record.ID, n PeriodNumber) record.ID {
	balances := [][3]any{}
	for k, f := range s.FiguresOf(n) {
		if f.Closing != 0 {
			balances = append(balances, [3]any{k.Unit, k.Owner, f.Closing})
		}
	}
	return record.DomainBooks.Hash(record.Marshal([]any{coop, n, balances}))
}
