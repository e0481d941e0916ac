package ledger

import (
	"slices"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// MaxLevies is how many levies may be in force at once. It is a protocol constant.
const MaxLevies = 16

// The kinds of levies. The ledger charges the first with each payment, and package period charges the
// others when a period closes.
const (
	LevyTrade     = "trade"     // a rate on each payment between two people, added to its amount
	LevyDues      = "dues"      // a fixed amount from each full member
	LevyTurnover  = "turnover"  // a rate on the period's receipts from people
	LevyDemurrage = "demurrage" // a rate on the period's lowest balance above a floor
	LevyDebit     = "debit"     // a rate on the period's smallest debt
)

// LevyKinds returns the kinds of levies.
func LevyKinds() []string {
	return []string{LevyDues, LevyTrade, LevyTurnover, LevyDemurrage, LevyDebit}
}

// The labels of the payments that a trade levy causes.
const (
	LabelTradeLevy  = "levy/trade"
	LabelLevyRefund = "levy/refund"
)

// LevyName identifies a levy. It is the note of the payments that the levy causes.
type LevyName string

// Compare orders levies by name.
func (n LevyName) Compare(o LevyName) int { return strings.Compare(string(n), string(o)) }

// Levy is a charge that the members have decided.
type Levy struct {
	_        struct{} `cbor:",toarray"`
	Name     LevyName
	Unit     string
	Kind     string
	Rate     int64     // millionths; 0 for dues
	Amount   int64     // minor units per period; only for dues
	Floor    int64     // minor units that are free of demurrage
	To       record.ID // the treasury or a fund
	Decision record.ID // the proposal that last set it
	Since    Number    // the first payment that a turnover levy applies to
}

// Of returns the levy's rate of base, rounded down and at most [MaxAmount]. It is 0 if base is negative.
func (l Levy) Of(base int64) int64 {
	n, _ := arith.MulDiv(base, l.Rate, arith.Million, arith.Down)
	return min(n, MaxAmount)
}

// SetLevy adds a levy or replaces the one of the same name. If its rate and amount are zero, it ends that
// one. The caller has checked the levy's form and recipient.
func (s *State) SetLevy(l Levy) error {
	was, exists := s.Levies.Get(l.Name)
	switch ends := l.Rate == 0 && l.Amount == 0; {
	case ends && !exists:
		return reason.New("levy/none", string(l.Name))
	case ends:
		s.Levies.Delete(l.Name)
		return nil
	case !exists && s.Levies.Len() >= MaxLevies:
		return reason.New("levy/too-many", MaxLevies)
	}
	l.Since = s.nextNumber()
	if was.Kind == l.Kind && was.Unit == l.Unit {
		l.Since = was.Since
	}
	s.Levies.Put(l.Name, l)
	return nil
}

// Charge is the amount that one levy takes from one payer.
type Charge struct {
	_      struct{} `cbor:",toarray"`
	Levy   LevyName
	To     record.ID
	Amount int64 // minor units, at least 1
}

// Charges are the trade levies on one payment, in the order of their names.
type Charges []Charge

// Total returns the sum of the charges.
func (cs Charges) Total() (sum int64) {
	for _, c := range cs {
		sum += c.Amount
	}
	return sum
}

// TradeCharges returns the trade levies that p would cost its payer now. There are none for a refund, or
// unless both parties are current members or guests. A payee in another co-op counts as one.
func (s *State) TradeCharges(people *member.State, p Payment) (cs Charges) {
	if s.Levies.Len() == 0 || p.Reverses != (record.ID{}) {
		return nil
	}
	fromPerson := checkPerson(people, p.From) == nil
	toPerson := checkPerson(people, p.To) == nil || s.KindOf(p.To) == OwnerNetwork
	if !fromPerson || !toPerson {
		return nil
	}
	for _, l := range s.Levies.All() {
		if n := l.Of(p.Amount); l.Kind == LevyTrade && l.Unit == p.Unit && n > 0 {
			cs = append(cs, Charge{Levy: l.Name, To: l.To, Amount: n})
		}
	}
	return cs
}

// ChargesOn returns the trade levies that were fixed for a pending or accepted payment.
func (s *State) ChargesOn(payment record.ID) Charges {
	cs, _ := s.Charged.Get(payment)
	return slices.Clone(cs)
}

// PostCharges carries out the trade levies on a payment that has just been posted. The caller has checked or
// reserved their total, so they ignore the credit limit. A later reversal of the payment refunds them in
// proportion.
func (s *State) PostCharges(people *member.State, payment record.ID, cs Charges, time int64) {
	p, ok := s.Payments.Get(payment)
	if !ok || len(cs) == 0 {
		return
	}
	var posted Charges
	for _, c := range cs {
		err := s.PostDerived(people, Derived{
			Cause: p.ID, Label: LabelTradeLevy, Party: PartyOf(c.Levy), By: p.By, From: p.From, To: c.To,
			Unit: p.Unit, Amount: c.Amount, Note: string(c.Levy), Time: time, Overdraw: true,
		})
		if err == nil { // a levy that would overflow a balance is waived
			posted = append(posted, c)
		}
	}
	s.Charged.Put(p.ID, posted)
}

// refundCharges returns the part of the trade levies that corresponds to a reversal. Each levy's refunds are
// rounded down as a running total, so that reversing everything refunds everything.
func (s *State) refundCharges(people *member.State, reversal Payment, time int64) {
	p, _ := s.Payments.Get(reversal.Reverses)
	returned, _ := s.Returned.Get(p.ID)
	for _, c := range s.ChargesOn(p.ID) {
		total, _ := arith.MulDiv(c.Amount, returned, p.Amount, arith.Down)
		earlier, _ := arith.MulDiv(c.Amount, returned-reversal.Amount, p.Amount, arith.Down)
		_ = s.PostDerived(people, Derived{ // a refund that would overflow a balance is left out
			Cause: reversal.ID, Label: LabelLevyRefund, Party: PartyOf(c.Levy), By: reversal.By, From: c.To,
			To: p.From, Unit: p.Unit, Amount: total - earlier, Note: string(c.Levy), Time: time, Overdraw: true,
		})
	}
}

// PartyOf returns a [Derived.Party] for payments that are told apart by something other than one ID.
func PartyOf(values ...any) record.ID { return record.DomainDerived.Hash(record.Marshal(values)) }

// Percent returns the levy's rate as a decimal percentage without trailing zeros, such as "0.5".
func (l Levy) Percent() string {
	return strings.TrimSuffix(strings.TrimRight(FormatAmount(l.Rate, member.Unit{Scale: 4}), "0"), ".")
}

// Terms returns the message that says who pays how much.
func (l Levy) Terms() *reason.Reason {
	switch l.Kind {
	case LevyDues:
		return reason.New("levy/terms-dues", in(l.Amount, l.Unit))
	case LevyTrade:
		return reason.New("levy/terms-trade", l.Percent(), l.Unit)
	case LevyTurnover:
		return reason.New("levy/terms-turnover", l.Percent(), l.Unit)
	case LevyDemurrage:
		return reason.New("levy/terms-demurrage", l.Percent(), in(l.Floor, l.Unit))
	}
	return reason.New("levy/terms-debit", l.Percent(), l.Unit)
}
