package ledger

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// act is the context in which one ledger record is applied.
type act struct {
	*State
	people *member.State
	by     member.Member
	r      *record.Record
}

// Apply applies one ledger record. The caller has checked that its device may act
// for the member by. An error is the reason for rejecting the record, and leaves
// the state unchanged.
func (s *State) Apply(people *member.State, by member.Member, r *record.Record) error {
	a := act{s, people, by, r}
	if by.Gone() {
		return reason.New("member/gone", by.ID)
	}
	switch r.Kind {
	case KindTransfer:
		return a.transfer()
	case KindAccept, KindDecline, KindCancel:
		return a.answer()
	case KindRequest:
		return a.request()
	case KindDated:
		return a.dated()
	case KindRule:
		return a.rule()
	case KindInstalment:
		return a.instalment()
	}
	return reason.New("act/unknown", r.Kind)
}

func (a act) transfer() error {
	var b TransferBody
	if err := decodeBody(a.r, &b); err != nil {
		return err
	}
	p := a.newPayment(b.Unit, b.Amount, b.Note)
	p.From = a.by.ID
	p.To = b.To
	p.For = b.For
	p.Request = b.Request
	p.Reverses = b.Reverses
	return a.send(p, a.StatedDay(Payment{Request: p.Request}))
}

// send posts a payment from the author, or reserves its amount until the payee answers. day is its stated day, or 0.
func (a act) send(p Payment, day int64) error {
	if err := a.checkLinks(p); err != nil { // first, so that reversing one's own payment gets a specific reason
		return err
	}
	if err := cmp.Or(a.checkPayee(p), a.checkPayeeHasRoom(p)); err != nil {
		return err
	}
	if unspendable, ok := a.unspendable.Get(p.Reverses); ok && p.Reverses != (record.ID{}) {
		return a.refund(p, unspendable)
	}
	charges := a.TradeCharges(a.people, p)
	cost := p.Amount + charges.Total()
	short := a.checkFundsOn(a.people, p.payer(), cost, day)
	if a.Agreed(a.people, p) || a.paysLeaver(p) {
		if short != nil {
			return short
		}
		return a.pay(Posting{Payment: p, Overdraw: true}, charges)
	}
	if tooMany := a.checkPendingLimit(); tooMany != nil {
		return cmp.Or(short, tooMany) // lack of funds is reported first
	}
	if err := cmp.Or(checkAmount(cost), short); err != nil {
		return err
	}
	a.addReserved(p.payer(), cost)
	if charges != nil {
		a.Charged.Put(p.ID, charges)
	}
	a.addPending(p)
	return nil
}

// checkPayeeHasRoom enforces the maximum balance, from which refunds are exempt.
func (a act) checkPayeeHasRoom(p Payment) error {
	if p.Reverses != (record.ID{}) {
		return nil
	}
	return a.CheckMaxBalance(a.people, p.payee(), p.Amount)
}

func (a act) request() error {
	var b RequestBody
	if err := decodeBody(a.r, &b); err != nil {
		return err
	}
	p := a.newPayment(b.Unit, b.Amount, b.Note)
	p.Asked = true
	p.From = b.From
	p.To = a.by.ID
	p.For = b.For
	if a.takesTransfers(a.people, p.From) {
		return reason.New("treasury/undecided")
	}
	if err := a.checkCounterparty(p.From, p.Unit); err != nil {
		return err
	}
	if err := a.checkPendingLimit(); err != nil {
		return err
	}
	a.addPending(p)
	return nil
}

// newPayment returns a pending payment with the fields that every kind shares.
func (a act) newPayment(unit string, amount int64, note string) Payment {
	return Payment{
		ID: a.r.ID, Number: a.nextNumber(), By: a.by.ID, Unit: unit, Amount: amount, Note: note,
		Time: a.r.Time, Status: StatusPending,
	}
}

// checkCounterparty checks the unit, and that other is an account of the co-op
// that takes transfers, or another current member.
func (a act) checkCounterparty(other record.ID, unit string) error {
	if err := checkUnit(a.people, unit); err != nil {
		return err
	}
	if other == a.by.ID {
		return reason.New("payment/to-oneself")
	}
	if a.takesTransfers(a.people, other) {
		return nil
	}
	return checkPerson(a.people, other)
}

// checkLinks checks a transfer against the request that it pays or the payment
// that it reverses.
func (a act) checkLinks(p Payment) error {
	if p.Request != (record.ID{}) {
		return a.checkPays(p)
	}
	if p.Reverses != (record.ID{}) {
		return a.checkReverses(p)
	}
	return nil
}

func (a act) checkPays(p Payment) error {
	q, ok := a.Payments.Get(p.Request)
	switch {
	case !ok || !q.Asked:
		return reason.New("payment/no-request", p.Request)
	case q.Status == StatusAccepted:
		return reason.New(PaidBefore, q.ID, q.Request)
	case q.Status != StatusPending:
		return reason.New("payment/request-over", q.ID, q.Status.String())
	case q.payer() != p.payer() || q.payee() != p.payee() || q.Amount != p.Amount:
		return reason.New("payment/request-differs", q.ID, q.From, in(q.Amount, q.Unit), q.To)
	}
	return nil
}

func (a act) checkReverses(p Payment) error {
	was, ok := a.Payments.Get(p.Reverses)
	switch {
	case !ok || was.Asked:
		return reason.New("reversal/none", p.Reverses)
	case was.Status != StatusAccepted:
		return reason.New("reversal/not-accepted", was.ID, was.Status.String())
	case was.payee() != p.payer() || was.payer() != p.payee():
		return reason.New("reversal/differs", was.ID, was.From, was.To, was.Unit)
	case was.Reverses != (record.ID{}) && a.people.Enforces(member.FinalRefunds):
		return reason.New("reversal/of-reversal")
	}
	if left := a.Reversible(was); p.Amount > left {
		return reason.New("reversal/too-much", in(p.Amount, p.Unit), in(left, p.Unit), was.ID)
	}
	// The payee may have refunded it without having heard of the decision.
	if left := a.Unreturned(was); p.Amount > left && a.people.Has(member.DatedPayments) {
		return reason.New("reversal/decided", in(max(left, 0), p.Unit))
	}
	return nil
}

// Reversible returns how many minor units of a payment its payee may still refund.
// It is 0 unless the payment was accepted.
func (s *State) Reversible(p Payment) int64 {
	if p.Asked || p.Status != StatusAccepted {
		return 0
	}
	returned, _ := s.Returned.Get(p.ID)
	return p.Amount - returned
}

// Short is the reason code for insufficient funds.
const Short = "ledger/short"

// PaidBefore is the reason code for paying a request that is already paid.
const PaidBefore = "payment/request-paid"

// Agreed reports whether a transfer is accepted automatically: it goes to the
// co-op or to a member without a device, pays a request or a former member's debt,
// reverses a payment, or matches the payee's auto-accept rule.
func (s *State) Agreed(people *member.State, p Payment) bool {
	if s.takesTransfers(people, p.To) || p.Request != (record.ID{}) || p.Reverses != (record.ID{}) {
		return true
	}
	if s.LeaverDebt(people, p.payee()) > 0 || people.WithoutDevice(p.To) {
		return true
	}
	clauses, _ := s.Rules.Get(p.To)
	return slices.ContainsFunc(clauses, func(c Accept) bool {
		_, named := slices.BinarySearchFunc(c.From, p.From, record.ID.Compare)
		coversPayer := named || len(c.From) == 0
		return coversPayer && c.Unit == p.Unit && p.Amount <= c.Max
	})
}

// pay posts a payment and its trade levies at the act's time, and updates the
// request that it pays or the payment that it reverses.
func (a act) pay(posting Posting, charges Charges) error {
	posting.Time = a.r.Time
	if err := a.Post(a.people, posting); err != nil {
		return err
	}
	p := posting.Payment
	a.PostCharges(a.people, p.ID, charges, posting.Time)
	if p.Request != (record.ID{}) {
		q, _ := a.Payments.Get(p.Request)
		q.Request = p.ID
		a.closePending(q, StatusAccepted, "")
	}
	if p.Reverses != (record.ID{}) {
		returned, _ := a.Returned.Get(p.Reverses)
		a.Returned.Put(p.Reverses, mustAdd(returned, p.Amount))
		a.refundCharges(a.people, p, posting.Time)
		a.replenishBudget(p)
	}
	return nil
}

func (a act) rule() error {
	var b RuleBody
	if err := decodeBody(a.r, &b); err != nil {
		return err
	}
	for _, c := range b.Accepts {
		if err := checkUnit(a.people, c.Unit); err != nil {
			return err
		}
	}
	a.Rules.Put(a.by.ID, b.Accepts)
	return nil
}

// answer accepts, declines or cancels a pending payment or request.
func (a act) answer() error {
	var b AnswerBody
	if err := decodeBody(a.r, &b); err != nil {
		return err
	}
	p, ok := a.Payments.Get(b.ID)
	if !ok {
		return reason.New("payment/unknown", b.ID)
	}
	if p.Status != StatusPending {
		return reason.New("payment/answered", p.ID, p.Status.String())
	}
	begun := a.by.ID == p.By
	asked := a.by.ID == p.Answerer()
	if p.Asked && a.by.ID == p.To && a.stated.Has(p.ID) { // someone else may have asked in their name
		begun = true
	}
	if p.Asked && a.r.Kind == KindCancel && a.people.Has(member.SettledBooks) && a.IsFund(a.people, p.To) {
		signer, _ := a.people.Devices.Get(a.r.Device) // a helper does not have the role
		begun = begun || (a.by.Holds(member.Treasurer) && signer.Member == a.by.ID)
	}
	switch {
	case a.r.Kind == KindCancel && !begun:
		return reason.New("payment/other-cancels", p.By, p.ID)
	case a.r.Kind == KindDecline && p.Asked && begun, a.r.Kind == KindCancel:
		a.closePending(p, StatusCancelled, b.Note)
	case !asked:
		return reason.New("payment/other-answers", p.Answerer(), p.ID)
	case a.r.Kind == KindDecline:
		a.closePending(p, StatusDeclined, b.Note)
	default:
		if err := a.checkPayeeHasRoom(p); err != nil && !p.Asked {
			return err
		}
		p.Answer = b.Note
		charges := a.ChargesOn(p.ID)
		return a.pay(Posting{Payment: p, Reserved: p.Amount + charges.Total()}, charges)
	}
	return nil
}

// Depart settles the affairs of a member who leaves or is expelled (docs/protocol/ledger.md
// 14.7). Payments to them and requests in either direction are declined. Their
// auto-accept rule and personal limits end, and stay ended if they rejoin.
// Payments from them remain pending, because they were signed and reserved in
// time. Dated payments and requests in their favour are kept.
func (s *State) Depart(people *member.State, who record.ID) {
	for _, p := range s.Pending(who) {
		if p.To == who && s.keepEarned(people, p) {
			continue
		}
		if p.Asked || p.To == who {
			s.closePending(p, StatusDeclined, "")
		}
	}
	s.Rules.Delete(who)
	for _, u := range people.Units {
		k := AccountKey{Unit: u.Code, Owner: who}
		if a := s.Account(k); a.OwnLimit {
			a.OwnLimit, a.Limit = false, 0
			s.Accounts.Put(k, a)
		}
	}
}

// putPayment stores a new or updated payment.
func (s *State) putPayment(p Payment) {
	known := s.Payments.Len()
	s.Payments.Put(p.ID, p)
	if s.Payments.Len() > known {
		s.indexPayment(p)
	}
	s.Numbers.Put(p.Number, p.ID)
}

func checkUnit(people *member.State, code string) error {
	if _, ok := people.Unit(code); !ok {
		return reason.New("unit/unknown", code)
	}
	return nil
}

// checkPerson returns an error unless id is a current member or guest.
func checkPerson(people *member.State, id record.ID) error {
	m, ok := people.Members.Get(id)
	switch {
	case people.Awaited.Has(id):
		return reason.New("member/awaited", id)
	case !ok:
		return reason.New("member/unknown", id)
	case m.Status == member.StatusArchive:
		return reason.New("member/archive", id)
	case m.Gone():
		return reason.New("member/gone", id)
	}
	return nil
}
