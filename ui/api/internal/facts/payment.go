package facts

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/node/desk"
)

// IsUnusedLink reports whether id is that of a guest who had no payments before becoming a member's first device.
func IsUnusedLink(v *desk.View, id record.ID) bool {
	return v.State.People.Linked(id) && !slices.ContainsFunc(v.State.People.Units, func(u member.Unit) bool {
		return v.State.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: id}).Entries > 0
	})
}

// CompareAccounts orders people first, then awaited people, then the treasury.
func CompareAccounts(v *desk.View, a, b record.ID) int {
	place := func(id record.ID) int {
		switch {
		case id == v.State.People.Coop:
			return 2
		case v.State.People.Awaited.Has(id):
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(place(a), place(b)), a.Compare(b))
}

// PaymentOfRecord returns the payment or request that a record creates or answers.
func PaymentOfRecord(v *desk.View, act record.ID) (ledger.Payment, bool) {
	if p, ok := v.State.Ledger.Payments.Get(act); ok {
		return p, true
	}
	ref, held := v.Coop.History().Find(act)
	if !held {
		return ledger.Payment{}, false
	}
	var answer ledger.AnswerBody
	r, _ := coop.Unwrap(v.Load(ref))
	if !strings.HasPrefix(r.Kind, "ledger/") || record.Unmarshal(r.Body, &answer) != nil {
		return ledger.Payment{}, false
	}
	return v.State.Ledger.Payments.Get(answer.ID)
}

// PeriodAwaitingWitness returns the period that a record ends, and whether it stays open for lack of a witness.
func PeriodAwaitingWitness(v *desk.View, act record.ID) (period.PeriodNumber, bool) {
	ref, held := v.Coop.History().Find(act)
	if !held || v.Coop.History().At(ref).Kind != period.KindEnd {
		return 0, false
	}
	var end period.EndBody
	if record.UnmarshalFields(v.Load(ref).Body, &end, member.Rules) != nil {
		return 0, false
	}
	open, ok := v.State.Books.Open(v.State.People)
	return end.Period, ok && open.Number == end.Period && v.State.BooksEnv().NeedsWitness(open)
}
