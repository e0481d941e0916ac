package period

import (
	"cmp"
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// FiguresKey identifies one account in one period.
type FiguresKey struct {
	_       struct{} `cbor:",toarray"`
	Period  PeriodNumber
	Account ledger.AccountKey
}

// Compare orders keys by period, then by account.
func (k FiguresKey) Compare(o FiguresKey) int {
	return cmp.Or(k.Period.Compare(o.Period), k.Account.Compare(o.Account))
}

// Figures sums up one account's entries in one period. Amounts are in minor units.
type Figures struct {
	_                struct{} `cbor:",toarray"`
	Opening, Closing int64
	In, Out          int64 // the sums of the credits and of the debits; neither is negative
	Lowest, Highest  int64 // the extremes of the balance, including the opening one
	Received         int64 // payments from people, less the refunds that the owner made to people
	Purchases        int64 // payments for orders and shelf goods, less their refunds
	Deals            int64 // payments for deals, less their refunds
	FirstEntry       uint64
	EndEntry         uint64 // the number of the first entry of the next period

	oldest ledger.Number // the lowest number of the entries' payments; not stored
}

// Running returns an account's figures for the entries since the last period closed. The first period
// includes everything since the founding.
func (e Env) Running(k ledger.AccountKey) Figures {
	f := e.opening(k)
	e.addEntries(map[ledger.AccountKey]*Figures{k: &f})
	return f
}

// FiguresIn returns an account's figures for a closed period. The result is false if it had never been used by then.
//
// There is no limit to the number of booked jobs, so a period stores no figures for one that was settled before it.
// They follow from the last that were stored.
func (s *State) FiguresIn(l *ledger.State, n PeriodNumber, k ledger.AccountKey) (Figures, bool) {
	f, ok := s.Figures.Get(FiguresKey{Period: n, Account: k})
	if ok || !l.IsJobAccount(k.Owner) {
		return f, ok
	}
	for link := range table.LinkedBackward(s.jobPeriods, k.Owner) {
		stored := PeriodNumber(link.Rank)
		if stored > n {
			continue
		}
		if last, ok := s.Figures.Get(FiguresKey{Period: stored, Account: k}); ok {
			return Figures{FirstEntry: last.EndEntry, EndEntry: last.EndEntry}, true
		}
	}
	return Figures{}, false
}

func (e Env) putFigures(k FiguresKey, f Figures) {
	f.oldest = 0
	e.Books.Figures.Put(k, f)
	if e.Ledger.IsJobAccount(k.Account.Owner) {
		e.Books.jobPeriods.Put(table.Link{Under: k.Account.Owner, Rank: int64(k.Period)}, true)
	}
}

// opening returns an account's figures for the open period, before any of its entries.
func (e Env) opening(k ledger.AccountKey) Figures {
	last, ok := e.Books.FiguresIn(e.Ledger, e.Books.Closed(), k)
	opening := last.Closing
	if !ok {
		opening = e.foundingBalance(k)
	}
	return Figures{
		Opening: opening, Closing: opening, Lowest: opening, Highest: opening,
		FirstEntry: last.EndEntry, EndEntry: last.EndEntry,
	}
}

// foundingBalance returns an account's balance before its first entry.
func (e Env) foundingBalance(k ledger.AccountKey) int64 {
	if first, ok := e.Ledger.Entries.Get(ledger.EntryKey{Account: k}); ok {
		return first.Balance - first.Change
	}
	return e.Ledger.Account(k).Balance
}

// addEntries adds the entries that the figures of each account do not include yet.
func (e Env) addEntries(figures map[ledger.AccountKey]*Figures) {
	missing := uint64(0)
	for k, f := range figures {
		missing += e.Ledger.Account(k).Entries - f.EndEntry
	}
	entries, owners := make([]ledger.Entry, 0, missing), make([]*Figures, 0, missing)
	for k, f := range figures { // accounts do not affect each other, so their order is irrelevant
		for entry := range e.entries(k, f.EndEntry) {
			entries, owners = append(entries, entry), append(owners, f)
		}
	}
	for i, p := range e.classify(entries) {
		owners[i].add(entries[i], p)
	}
}

// add adds the account's next entry, which belongs to a payment of the class p.
func (f *Figures) add(entry ledger.Entry, p paymentClass) {
	if f.EndEntry == f.FirstEntry || p.number < f.oldest {
		f.oldest = p.number
	}
	f.EndEntry++
	f.Closing = entry.Balance
	f.Lowest = min(f.Lowest, entry.Balance)
	f.Highest = max(f.Highest, entry.Balance)
	f.In, f.Out = addCapped(f.In, max(entry.Change, 0)), addCapped(f.Out, max(-entry.Change, 0))
	f.Received = addCapped(f.Received, p.receipt(entry))
	if weight := p.weightOf(f, entry); weight != nil {
		*weight = addCapped(*weight, -entry.Change)
	}
}

// entries iterates over an account's entries, starting at the number from.
func (e Env) entries(k ledger.AccountKey, from uint64) iter.Seq[ledger.Entry] {
	return func(yield func(ledger.Entry) bool) {
		for at, entry := range e.Ledger.Entries.From(ledger.EntryKey{Account: k, Number: from}) {
			if at.Account != k || !yield(entry) {
				return
			}
		}
	}
}

// maxSum bounds the magnitude of the sums in [Figures].
const maxSum = 1 << 61

// addCapped returns a+b, limited to ±maxSum. Neither may exceed that.
func addCapped(a, b int64) int64 { return min(max(a+b, -maxSum), maxSum) }

// label returns the label of a derived payment, or "".
func (e Env) label(payment record.ID) string {
	label, _ := e.Ledger.Labels.Get(payment)
	return label
}
