package api

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/node/outside"
	"coop/node/service/accounts"
	"coop/node/service/books"
	"coop/node/service/payments"
)

// Payment is a payment or a payment request.
type Payment struct {
	ID         record.ID   `json:"id"`
	Asked      bool        `json:"request"` // whether it is a request
	From       Who         `json:"from"`
	To         Who         `json:"to"`
	Amount     string      `json:"amount"`
	Unit       string      `json:"unit"`
	Sum        string      `json:"sum"` // the amount with its unit, for display
	Note       string      `json:"note,omitempty"`
	For        *record.ID  `json:"for,omitempty"`         // the listing or proposal that it is for
	Pays       *record.ID  `json:"pays,omitempty"`        // the request that this payment settles
	PaidBy     *record.ID  `json:"paid_by,omitempty"`     // the payment that settled this request
	Reverses   *record.ID  `json:"reverses,omitempty"`    // the payment that this one refunds, in whole or in part
	ReversedBy []record.ID `json:"reversed_by,omitempty"` // the refunds of this payment
	Returned   string      `json:"returned,omitempty"`    // how much has been refunded
	Left       string      `json:"left,omitempty"`        // how much can still be refunded
	Time       time.Time   `json:"time"`
	Status     string      `json:"status"`
	Answer     string      `json:"answer,omitempty"`  // the note given when it was accepted, declined or cancelled
	Committed  bool        `json:"minuted"`           // whether its status is committed
	Waits      *Localized  `json:"waits,omitempty"`   // what it waits for, if it is not committed
	Purpose    string      `json:"purpose,omitempty"` // the approved expense that the treasury paid with it
	Cause      *Cause      `json:"cause,omitempty"`   // set if the rules made it, as for an order

	Levies []LevyCharge `json:"levies,omitempty"` // what the payer pays on top
	Acted  *Acted       `json:"acted,omitempty"`  // set if a helper made it

	Day    string `json:"day,omitempty"`    // the day on which it happened, if it states one
	Counts string `json:"counts,omitempty"` // the later day on which it counts because it was accepted then
	// why the payer of an unpaid request with a day cannot answer it themselves: "no-device" or "gone"
	PayerAbsent string `json:"payer_absent,omitempty"`
	// the decided payment that corrects it, or that paid it after it was declined or cancelled
	Decided *record.ID `json:"decided,omitempty"`
	// set if it is a waiting slip that may have been paid in another way
	Doubt *Localized `json:"doubt,omitempty"`
	// the recipient's address if they are in another co-op; To is then the account with the network
	Address string `json:"address,omitempty"`
	// Only a single payment between co-ops has these: where its recipient can send it back, how much of it was sent
	// back, and the payment that it sends back.
	ReturnAddress string     `json:"return_address,omitempty"`
	SentBack      string     `json:"sent_back,omitempty"`
	SendsBack     *record.ID `json:"sends_back,omitempty"`

	Delivery Delivery `json:"delivery,omitzero"`
}

// Date returns the local time to show for p: noon of the day that it states, or else its time.
func (p Payment) Date() time.Time { return Movement{Day: p.Day, Time: p.Time}.Date() }

// CountsOn returns [Payment.Counts] as a local time.
func (p Payment) CountsOn() time.Time { return Movement{Day: p.Counts}.Date() }

// Cells implements [Row].
func (p Payment) Cells() []Cell {
	if p.Asked { // a paid request would be counted twice in a sum
		return nil
	}
	return []Cell{
		TimeColumn.With(p.Time), ForPrograms("from", p.From), ForPrograms("to", p.To), AmountColumn.With(p.Amount),
		UnitColumn.With(p.Unit), NoteColumn.With(p.Note), ForPrograms("status", p.Status),
		ForPrograms("final", p.Committed), IDColumn.With(p.ID), ForPrograms("from_id", p.From.ID),
		ForPrograms("to_id", p.To.ID), ForPrograms("day", p.Date().Format(time.DateOnly)),
		ForPrograms("helper", p.Acted.HelperName()),
	}
}

// Payment converts a payment or a payment request for a response.
func (pr *Presenter) Payment(p ledger.Payment) Payment {
	out := Payment{
		ID: p.ID, Asked: p.Asked, From: pr.Who(p.From), To: pr.Who(p.To), Amount: pr.FormatAmount(p.Amount, p.Unit),
		Unit: p.Unit, Sum: pr.FormatSum(p.Amount, p.Unit), Note: p.Note, Time: time.UnixMilli(p.Time).UTC(),
		Status: p.Status.String(), For: OptionalID(p.For),
		Reverses: OptionalID(p.Reverses), Pays: OptionalID(p.Request), Answer: p.Answer,
		Purpose: payments.PaymentPurpose(pr.View, p),
		Cause:   pr.Cause(p), Levies: paymentLevies(pr, p), Acted: pr.Acted(p.ID, p.From), Day: StatedDay(pr, p),
		Doubt: pr.Localize(payments.SlipDoubt(pr.View, p)),
	}
	out.Address = payeeAddress(pr, p)
	final := p.Reverses != record.ID{} && pr.State.People.Has(member.FinalRefunds)
	if left := pr.State.Ledger.Unreturned(p); left > 0 && !final && accounts.TakesRefunds(pr.State, p.From) {
		out.Left = pr.FormatAmount(left, p.Unit)
	}
	if p.Asked {
		out.Pays, out.PaidBy, out.Acted = nil, out.Pays, pr.Acted(p.ID, p.To)
		out.PayerAbsent = payerAbsence(pr, p)
	}
	if pr.State.Ledger.IsGift(p) {
		out.For, out.Cause.About = nil, nil
	}
	out.Decided = OptionalID(books.CorrectionOf(pr.View, p))
	if back, ok := pr.State.Ledger.Returned.Get(p.ID); ok {
		out.Returned = pr.FormatAmount(back, p.Unit)
	}
	committed, ok := pr.State.Committed.Ledger.Payments.Get(p.ID)
	out.Committed = ok && committed.Status == p.Status
	out.Delivery = pr.ActDelivery(p.ID, out.Committed)
	if !out.Committed {
		out.Waits = pr.PendingReason(p.ID)
	}
	return out
}

// StatedDay returns the day that a payment, an imported balance or a correction states, or "".
func StatedDay(pr *Presenter, p ledger.Payment) string {
	day := pr.State.Ledger.StatedDay(p)
	if label, _ := pr.State.Ledger.Labels.Get(p.ID); label == period.LabelOpening || label == period.LabelAdjustment {
		day = pr.State.Ledger.DayOf(p.ID)
	}
	if day != 0 {
		return bank.Day(day).String()
	}
	return ""
}

// payerAbsence returns [Payment.PayerAbsent] for a request.
func payerAbsence(pr *Presenter, p ledger.Payment) string {
	switch payer, _ := pr.State.People.Members.Get(p.From); {
	case pr.State.Ledger.StatedDay(p) == 0 && !(payer.Gone() && pr.State.Ledger.IsFund(pr.State.People, p.To)):
	case p.Status == ledger.StatusPending && payer.WithoutDevice():
		return "no-device"
	case p.Status == ledger.StatusDeclined && payer.Gone() && books.CorrectionOf(pr.View, p) == record.ID{}:
		return "gone"
	}
	return ""
}

// payeeAddress returns the address of the payee of a payment to another co-op, or "".
func payeeAddress(pr *Presenter, p ledger.Payment) string {
	if link, linked := pr.State.Network.Link(); !linked || p.To != link.Account {
		return ""
	}
	peers := outside.Peers(&pr.State.Acts)
	at := outside.Address(p.For)
	if _, known := peers.Find(at); !known {
		return ""
	}
	return peers.Format(at)
}

// AddReturns adds what was sent back of the step p, and what still can be.
func (out *Payment) AddReturns(pr *Presenter, p ledger.Payment) {
	acts := &pr.State.Acts
	returns := outside.FindReturns(acts)
	if first, isReturn := returns.Of[p.ID]; isReturn {
		out.SendsBack = &first
		return
	}
	if n := returns.Undone[p.ID]; n > 0 {
		out.SentBack = pr.FormatAmount(n, p.Unit)
	}
	if at, ok := outside.ReturnAddress(acts, p); ok && returns.Left(acts, p) > 0 {
		out.ReturnAddress = outside.Peers(acts).Format(at)
		out.Left = pr.FormatAmount(returns.Left(acts, p), p.Unit)
	}
}

// LevyCharge is a trade levy on one payment, which the payer pays on top.
type LevyCharge struct {
	Name   string `json:"name"`
	Amount string `json:"amount"`
	To     Who    `json:"to"`
}

// LevyCharges converts the trade levies on a payment in a unit for a response.
func LevyCharges(pr *Presenter, charges ledger.Charges, unit string) (all []LevyCharge) {
	for _, c := range charges {
		all = append(all, LevyCharge{Name: string(c.Levy), Amount: pr.FormatAmount(c.Amount, unit), To: pr.Who(c.To)})
	}
	return all
}

// paymentLevies returns the trade levies on a payment, or those that paying an open request would cost.
func paymentLevies(pr *Presenter, p ledger.Payment) []LevyCharge {
	if p.Asked && p.Status == ledger.StatusPending {
		return LevyCharges(pr, pr.State.Ledger.TradeCharges(pr.State.People, p), p.Unit)
	}
	return LevyCharges(pr, pr.State.Ledger.ChargesOn(p.ID), p.Unit)
}

// Movement is the effect of one payment on an account.
type Movement struct {
	Number    int       `json:"number"` // its position among the account's movements, starting at 1
	ID        record.ID `json:"id"`     // the payment
	Time      time.Time `json:"time"`   // when it was paid or accepted, by the signer's clock
	Other     Who       `json:"other"`  // the other party
	Change    string    `json:"change"`
	Balance   string    `json:"balance"` // the balance afterwards
	Note      string    `json:"note,omitempty"`
	Committed bool      `json:"minuted"`           // whether it is committed
	Purpose   string    `json:"purpose,omitempty"` // the approved expense that the treasury paid with it
	Cause     *Cause    `json:"cause,omitempty"`   // set if the rules made it, as for an order
	// its accounting day, if the statement goes by that and not by its time, as for a bank entry
	Day   string `json:"day,omitempty"`
	Acted *Acted `json:"acted,omitempty"` // set if a helper made it

	Reverses *record.ID `json:"reverses,omitempty"` // the payment that it refunds, in whole or in part

	Counts string `json:"counts,omitempty"` // the later day on which it counts, if its own year was closed

	Delivery Delivery `json:"delivery,omitzero"`
}

// Date returns the local time that a statement shows for m: noon of its day, or else its time.
func (m Movement) Date() time.Time {
	if noon, err := time.ParseInLocation(time.DateTime, m.Day+" 12:00:00", time.Local); err == nil {
		return noon
	}
	return m.Time.Local()
}
