package activity_test

import (
	"slices"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
	"coop/internal/sim/activity"
)

const faultPaidTwice = "a member requests money that the bank has already paid them"

// checkPayout demands that a request for a payout leaves enough for the withdrawals that await its member's answer.
func (j *judge) checkPayout(c change) {
	_, act, owner := c.author()
	if act.Kind != bank.KindPayout {
		return
	}
	s, unit := c.after, fields[bank.PayoutBody](act).Unit
	left := s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: owner}).Balance
	for x := range s.Bank.OpenCorrections() {
		l, _ := s.Bank.LineOf(x.Change.Target)
		to := x.Change.Purpose
		if x.Status != bank.StatusAsking || x.Change.Other != owner || l.Amount >= 0 || to.Returns != (record.ID{}) {
			continue
		}
		for _, id := range s.Bank.PaymentsOf(l.Key) { // the member will bear all of them
			if p, _ := s.Ledger.Payments.Get(id); p.To == l.Account && p.From != owner && p.Unit == unit {
				left -= p.Amount
			}
		}
	}
	if left < 0 {
		j.report(faultPaidTwice, "%s will lack %d", owner.Short(), -left)
	}
}

// returnAsPayout corrects a withdrawal that was booked as the return of a small top-up.
var returnAsPayout = episode{
	before: slices.Concat(deposit.post(toAnyMember), topUp.post(toDepositor), returnedTopUp.post(asReturn)),
	apart:  []move{returnedTopUp.makePayout, secondCorrection},
	after:  slices.Concat([]move{secondCorrection, withdrawMost}, letLapse, byKinds(bank.KindConsent)),
}

// A bankLine is the only line of its day in a statement.
type bankLine struct {
	account string
	day     bank.Day
	amount  int64
}

func (l bankLine) key(a *activity.Actor) bank.Key {
	return bank.Key{Account: bank.AccountID(a.People.Coop, l.account), Day: l.day, Amount: l.amount, N: 1}
}

// other returns the counter-account with which the line was first signed, or zero.
func (l bankLine) other(a *activity.Actor) (id record.ID) {
	if signed, ok := a.Bank.Line(l.key(a)); ok {
		id = signed.Versions[0].Other
	}
	return id
}

// A side returns the counter-account and the purpose of a line.
type side func(*activity.Actor) (record.ID, bank.Purpose)

// sign returns a move that adds a new signer to the line, who agrees with the first.
func (l bankLine) sign(to side) move {
	return func(a *activity.Actor) (string, any) {
		k := l.key(a)
		other, purpose := to(a)
		if signed, ok := a.Bank.Line(k); ok && signed.Versions[0].By == a.Me.ID {
			return "", nil
		} else if ok {
			other = signed.Versions[0].Other
		}
		b := bank.BookBody{Account: k.Account}
		b.Add(k.Signed(bank.Version{Other: other}), purpose)
		return bank.KindBook, b
	}
}

func (l bankLine) post(to side) []move { return []move{l.sign(to), l.sign(to)} }

// makePayout corrects a withdrawal to a plain payout to the same person.
func (l bankLine) makePayout(a *activity.Actor) (string, any) {
	b := bank.CorrectBody{Target: a.Bank.PaymentOf(l.key(a)), Other: l.other(a)}
	return bank.KindCorrect, record.MarshalFields(b)
}

var (
	deposit       = bankLine{"Bank", 20_100, 900}
	topUp         = bankLine{"Bank", 20_101, 100}
	returnedTopUp = bankLine{"Bank", 20_102, -500} // with the bank's fee
	salePayment   = bankLine{"Bank", 20_103, 900}
	saleRefund    = bankLine{"Bank", 20_104, -500}
)

// toAnyMember picks someone with a device as often as someone without. Treasurers cannot correct their own lines.
func toAnyMember(a *activity.Actor) (record.ID, bank.Purpose) {
	signs := func(id record.ID) bool { return slices.Contains(a.People.Holders(member.Treasurer), id) }
	people := [][]record.ID{slices.DeleteFunc(slices.Clone(a.People.Voters()), signs), a.People.VotersWithoutDevice()}
	return anyOf(a, people[a.IntN(2)]), bank.Purpose{}
}

func toDepositor(a *activity.Actor) (record.ID, bank.Purpose) {
	return deposit.other(a), bank.Purpose{}
}

func asReturn(a *activity.Actor) (record.ID, bank.Purpose) {
	return deposit.other(a), bank.Purpose{Returns: a.Bank.PaymentOf(topUp.key(a))}
}

func forLatestSale(a *activity.Actor) (record.ID, bank.Purpose) {
	x := latestSale(a)
	return x.Payee, bank.Purpose{Sale: x.ID}
}

// secondCorrection agrees to any correction that lacks its second signature.
func secondCorrection(a *activity.Actor) (string, any) {
	var ids []record.ID
	for x := range a.Bank.OpenCorrections() {
		if x.Status == bank.StatusWaiting {
			ids = append(ids, x.ID)
		}
	}
	return bank.KindReview, bank.AnswerBody{ID: anyOf(a, ids), Agree: true}
}

// withdrawMost has the depositor request most of their balance.
func withdrawMost(a *activity.Actor) (string, any) {
	if a.Me.ID != deposit.other(a) {
		return "", nil
	}
	balance := a.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: a.Me.ID}).Balance
	return bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: balance - 150 - a.Int64N(300)}
}

// letLapse has a teller and any witnesses state that the time to object to corrections is over.
var letLapse = append([]move{wait}, byKinds(bank.KindLapse, bank.KindLapse, bank.KindLapse)...)

// departure has a seller leave after a customer's refund.
var departure = episode{
	before: slices.Concat(
		[]move{byKind(document.KindCreate), onOwnListing(sale.KindPublish), onOwnListing(sale.KindOpen)},
		salePayment.post(forLatestSale), saleRefund.post(forLatestSale),
		[]move{forOwner(ledger.KindTransfer), forOwner(deal.KindRequest), leaveAsSeller}),
	apart: []move{saleRefund.makePayout, secondCorrection},
	after: letLapse,
}

// onOwnListing has someone who is no teller publish or sell one of their listings.
func onOwnListing(kind string) move {
	return func(a *activity.Actor) (string, any) {
		for id, l := range a.Listings.All() {
			switch {
			case l.Owner != a.Me.ID || a.People.IsTeller(a.Me.ID):
			case kind == sale.KindPublish:
				return kind, sale.PublishBody{Listings: []record.ID{id}, Public: true}
			default:
				goods := []sale.Goods{{Listing: id, Per: 1, Quantity: 1}}
				return kind, sale.OpenBody{Source: id, Unit: "euro", Amount: 1, Lines: goods}
			}
		}
		return "", nil
	}
}

var leaveAsSeller = onSale(member.KindLeave, func(a *activity.Actor, x sale.Sale) any {
	if x.Payee != a.Me.ID {
		return nil
	}
	return []byte{}
})
