package payments

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// WaitingSlips returns the payments and requests that the user can accept, oldest first: their own, those of the
// members without a device whom they help, and those that need them as a second signer.
func WaitingSlips(v *view.View) []ledger.Payment {
	all, people := AwaitingAnswer(v), v.State.People
	for owner := range people.Helped.All() {
		if !people.WithoutDevice(owner) {
			continue
		}
		for _, p := range v.State.Ledger.Pending(owner) {
			gains := !people.Independent(v.Me.ID, p.To) && !people.WithoutDevice(p.To)
			if p.Answerer() == owner && ((v.PaysFor(owner) && !gains) || v.State.Countersigns(v.Me, p)) {
				all = append(all, p)
			}
		}
	}
	slices.SortFunc(all, func(a, b ledger.Payment) int { return cmp.Compare(a.Number, b.Number) })
	return all
}

// DeferredSlips iterates over the dated payments that the ledger lacks until they are confirmed, because their authors
// have too many pending acts. See [coop.MaxProvisional].
func DeferredSlips(v *view.View) iter.Seq2[record.ID, ledger.DatedBody] {
	return func(yield func(record.ID, ledger.DatedBody) bool) {
		log := v.Coop.History()
		for id := range v.State.Deferred.All() {
			var b ledger.DatedBody
			ref, _ := log.Find(id)
			act, _ := coop.Unwrap(v.Load(ref))
			if act.Kind == ledger.KindDated && v.State.People.DecodeBody(act, &b) == nil &&
				b.Reverses == (record.ID{}) && !yield(id, b) {
				return
			}
		}
	}
}

// maxUsualAge is how many days ago a payment can be dated before its year is likely to be a typo.
const maxUsualAge = 300

// DayWarning returns what someone should know before they date a payment on a day, or nil.
func DayWarning(v *view.View, day bank.Day) *reason.Reason {
	switch open := v.AfterAudits(); {
	case day < open:
		return reason.New("slip/audited", day.String(), open.String())
	case day < v.Today()-maxUsualAge:
		return reason.New("slip/old", day.String())
	}
	return nil
}

// maxPayingDays is how long after an exchange its payer may still pay for it in the app.
const maxPayingDays = 90

// SlipDoubt says that a waiting slip may have been paid in another way, or returns nil. Its payer may have used the
// app meanwhile, or another helper may have entered it too.
func SlipDoubt(v *view.View, p ledger.Payment) *reason.Reason {
	l := v.State.Ledger
	day := bank.Day(l.StatedDay(p))
	if day == 0 && p.Asked && p.Status == ledger.StatusPending {
		return doubtRequest(v, p)
	}
	if day == 0 || p.Status != ledger.StatusPending || p.Reverses != (record.ID{}) {
		return nil
	}
	from, until := (day - 1).Time().UnixMilli(), (day + maxPayingDays + 2).Time().UnixMilli() // in any time zone
	for _, o := range l.Between(ledger.AccountKey{Unit: p.Unit, Owner: p.From}, time.UTC, from, until) {
		if o.To != p.To || l.Reversible(o) != p.Amount || o.Reverses != (record.ID{}) {
			continue
		}
		stated, signed := bank.Day(l.StatedDay(o)), bank.DayOf(time.UnixMilli(o.Time))
		entry, _ := l.Payments.Get(cmp.Or(o.Request, o.ID))
		if (stated == day && entry.By != p.By) || (stated == 0 && day <= signed && signed <= day+maxPayingDays) {
			return reason.New("slip/similar", cmp.Or(stated, signed).String())
		}
	}
	isIt := func(c slipCopy) bool { return c.ID == p.ID }
	precedes := func(c slipCopy) bool {
		return c.ID != p.ID && ((c.Status == ledger.StatusPending && c.Number < p.Number) ||
			l.Reversible(c.Payment) > 0)
	}
	for _, copies := range SlipCopies(v) {
		if slices.ContainsFunc(copies, isIt) && slices.ContainsFunc(copies, precedes) {
			return reason.New("slip/similar", day.String())
		}
	}
	return nil
}

// maxSlipScan is how many of a payer's latest payments are searched for a slip.
const maxSlipScan = 200

// doubtRequest is [SlipDoubt] for a request without a day, which a slip may have paid since.
func doubtRequest(v *view.View, p ledger.Payment) *reason.Reason {
	l := v.State.Ledger
	for o := range view.FirstOf(l.LatestOf(p.From, math.MaxUint64), maxSlipScan) {
		if o.Number <= p.Number {
			break
		}
		stands := (o.Status == ledger.StatusPending && o.Amount == p.Amount) || l.Reversible(o) == p.Amount
		day := bank.Day(l.StatedDay(o))
		if day != 0 && stands && o.To == p.To && o.Unit == p.Unit && o.Reverses == (record.ID{}) {
			return reason.New("slip/similar", day.String())
		}
	}
	return nil
}

// SlipDoubtOfDeal says that a slip may have paid for an unfinished deal, or returns nil.
func SlipDoubtOfDeal(v *view.View, x deal.Deal) *reason.Reason {
	if x.Reserved == 0 {
		return nil
	}
	l, requested := v.State.Ledger, ledger.DayAt(x.Steps[0].Time)-1 // in any time zone
	for p := range view.FirstOf(l.LatestOf(x.Recipient(), math.MaxUint64), maxSlipScan) {
		day, stands := l.StatedDay(p), p.Status == ledger.StatusPending || l.Reversible(p) > 0
		fits := day != 0 && (day == x.Day || (day >= requested && p.Amount == x.Amount))
		if fits && stands && p.To == x.Provider() && p.Unit == x.Unit && p.Reverses == (record.ID{}) {
			return reason.New("slip/for-deal", bank.Day(day).String())
		}
	}
	return nil
}
