package report

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
)

// Flag is a reason for an auditor to look at an entry. None of them proves that anything is wrong.
type Flag string

// The flags.
const (
	OwnBenefit  Flag = "own-benefit"  // the person who got the co-op's money signed for it
	Large       Flag = "large"        // it is far above the median of its kind
	Repeated    Flag = "repeated"     // the same payment was made just before
	RoundTrip   Flag = "round-trip"   // the same amount went the other way just before, which inflates turnover
	NoReceipt   Flag = "no-receipt"   // the co-op paid for something, and there is no file or photo
	Reversed    Flag = "reversed"     // it was cancelled, so no other report has it
	EarlierYear Flag = "earlier-year" // it is dated in a year that was final
)

const (
	largeFactor = 5 // how many times the median is [Large]
	minSamples  = 6 // the fewest entries of a kind that have a meaningful median
	nearbyDays  = 3 // how long ago "just before" can be
)

// Finding is an unusual entry.
type Finding struct {
	Entry
	Flags []Flag
}

// kind groups the entries whose amounts can be compared.
type kind struct {
	label         string
	debit, credit Account // without owners
}

func (e Entry) kind() kind {
	k := kind{e.Label, e.Postings[0].Account, e.Postings[len(e.Postings)-1].Account}
	k.debit.Owner, k.credit.Owner = record.ID{}, record.ID{}
	return k
}

// transfer holds the fields that two payments must share to be [Repeated] or, with the parties swapped, a [RoundTrip].
type transfer struct {
	from, to record.ID
	amount   int64
}

// review is the state of one search for unusual entries.
type review struct {
	state   *coop.State
	amounts map[kind][]int64   // sorted
	recent  map[transfer]Entry // the latest of each
}

// Unusual returns a year's confirmed entries that have a [Flag], oldest first.
func Unusual(s *coop.State, unit string, y year.Year) (found []Finding) {
	r := review{s, map[kind][]int64{}, map[transfer]Entry{}}
	entries := slices.Collect(BooksOf(s.Committed, unit).entries(y))
	for _, e := range entries {
		if e.Postings != nil {
			r.amounts[e.kind()] = append(r.amounts[e.kind()], e.Amount)
		}
	}
	for _, amounts := range r.amounts {
		slices.Sort(amounts)
	}
	for _, e := range entries {
		if flags := r.check(e); flags != nil {
			found = append(found, Finding{e, flags})
		}
	}
	return found
}

// check returns the flags of the next entry.
func (r review) check(e Entry) (flags []Flag) {
	flag := func(f Flag, applies bool) {
		if applies {
			flags = append(flags, f)
		}
	}
	booking, _ := r.state.Committed.Bank.Bookings.Get(e.ID)
	if e.Postings == nil {
		flag(Reversed, booking.ReversedBy != record.ID{})
		return flags
	}
	amounts := r.amounts[e.kind()]
	flag(Large, len(amounts) >= minSamples && e.Amount >= largeFactor*amounts[len(amounts)/2])
	flag(EarlierYear, e.Late())
	p := e.Payment
	if p == nil || p.Reverses != (record.ID{}) {
		return flags
	}
	flag(OwnBenefit, r.signedByPayee(e, booking.Line))
	flag(NoReceipt, e.isPurchase() && e.Label != wage.Label && !r.hasReceipt(e))
	if e.Label == "" || e.isPurchase() || e.kind().debit.Class == Suppliers {
		same, ok := r.justBefore(e, p.From, p.To)
		flag(Repeated, ok && same.Payment.Note == p.Note && same.kind() == e.kind() && !r.areOthersWages(same, e))
		_, ok = r.justBefore(e, p.To, p.From)
		flag(RoundTrip, ok && e.kind().debit.Class == Members && e.kind().credit.Class == Members)
		r.recent[transfer{p.From, p.To, p.Amount}] = e
	}
	return flags
}

// justBefore returns a payment of e's amount that was made at most nearbyDays before it.
func (r review) justBefore(e Entry, from, to record.ID) (Entry, bool) {
	other, ok := r.recent[transfer{from, to, e.Amount}]
	return other, ok && max(e.Day-other.Day, other.Day-e.Day) <= nearbyDays
}

// automaticLabels lists the payments to people whose author has no say in them.
var automaticLabels = []string{
	period.LabelDividend, period.LabelShareRedemption, period.LabelOpening, period.LabelAdjustment,
	ledger.LabelLevyRefund, bank.LabelPayoutDeclined, period.LabelWriteOff,
}

// signedByPayee reports whether a payment from one of the co-op's accounts, or its line, was signed by its payee.
func (r review) signedByPayee(e Entry, line bank.Key) bool {
	payee := e.Payment.To
	paysTreasury := payee == r.state.People.Coop // which is also the author of what the members decide
	if paysTreasury || e.kind().debit.Class == Members || slices.Contains(automaticLabels, e.Label) {
		return false
	}
	versions, _ := r.state.Committed.Bank.Posted.Get(line)
	return e.Payment.By == payee || slices.ContainsFunc(versions, func(v bank.Version) bool { return v.By == payee })
}

// isPurchase reports whether a fund paid for something that should have a receipt. Members' decisions need none.
func (e Entry) isPurchase() bool {
	return slices.ContainsFunc(e.Postings, func(p Posting) bool {
		decided := p.Origin == WriteOffs || p.Origin == Corrections || p.Origin == Budgets
		return p.Debit > 0 && p.Class == "" && (p.Section == Spending || p.Section == Assets) && !decided
	})
}

func (r review) hasReceipt(e Entry) bool {
	documents, photos := e.Receipts(r.state.Committed)
	return len(photos) > 0 || slices.ContainsFunc(documents, func(id record.ID) bool {
		set, _ := r.state.Attached.Get(id)
		return len(set.Files) > 0
	})
}

// areOthersWages reports whether two bank lines are wages with different descriptions. Equal wages are usual.
func (r review) areOthersWages(x, y Entry) bool {
	describe := func(e Entry) string {
		b, _ := r.state.Committed.Bank.Bookings.Get(e.ID)
		set, _ := r.state.Attached.Get(r.state.Committed.Bank.PurposeOf(b.Line).Document)
		return set.Description
	}
	return x.kind().debit.Category == "wages" && describe(x) != describe(y)
}
