package api

import (
	"cmp"
	"math"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/service/accounts"
	"coop/node/service/books"
	"coop/node/service/payments"
	"coop/node/view"
)

type (
	// Payment is a payment or a payment request.
	Payment struct {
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

	// Rule is one clause of the user's auto-accept rule.
	Rule struct {
		Max  string `json:"max"`
		Unit string `json:"unit"`
		From []Who  `json:"from"` // the payers whom it covers; empty for everyone
	}

	// PaymentsRequest requests payments and payment requests, latest first.
	PaymentsRequest struct {
		Who    string `json:"who,omitempty"`
		Unit   string `json:"unit,omitempty"`
		Status string `json:"status,omitempty"` // such as pending or accepted
		With   string `json:"with,omitempty"`   // only those with this person or the treasury as a party
		From   string `json:"from,omitempty"`   // the first day, such as 2026-01-31, as stated or else as signed
		To     string `json:"to,omitempty"`     // the last day
		Page
	}

	// PaymentsResponse is a page of payments and payment requests.
	PaymentsResponse struct {
		Payments []Payment `json:"payments"`
		Next     string    `json:"next,omitempty"`
	}

	// RulesResponse holds the user's auto-accept rule.
	RulesResponse struct {
		Rules []Rule `json:"rules"`
	}
)

// newestPaymentFirst orders payments against the order of operations.
func newestPaymentFirst(a, b ledger.Payment) int {
	return cmp.Or(cmp.Compare(b.Number, a.Number), a.ID.Compare(b.ID))
}

func listPayments(pr *Presenter, q PaymentsRequest) (out PaymentsResponse, err error) {
	who, fits, err := pr.paymentFilter(q)
	if err != nil {
		return out, err
	}
	page, err := newPager(q.Page, newestPaymentFirst, findIn(pr, view.FindPayment))
	if err != nil {
		return out, err
	}
	from := ledger.Number(math.MaxUint64)
	if page.after != nil {
		from = page.after.Number
	}
	all := pr.State.Ledger.Latest(from)
	if q.Status == ledger.StatusPending.String() {
		all = slices.Values(pr.pendingPayments(who))
	} else if who != (record.ID{}) {
		all = pr.State.Ledger.LatestOf(who, from)
	}
	page.offerSorted(filter(all, fits))
	out.Payments, out.Next = convertPage(page, pr.payment, func(row Payment) record.ID { return row.ID })
	return out, nil
}

// pendingPayments returns the unanswered payments and requests of an account, or of all if it is zero, latest first.
func (pr *Presenter) pendingPayments(who record.ID) (all []ledger.Payment) {
	for k := range pr.State.Ledger.PendingOf.From(ledger.PendingKey{Member: who}) {
		if who != (record.ID{}) && k.Member != who {
			break
		}
		p, _ := pr.State.Ledger.Payments.Get(k.ID)
		all = append(all, p)
	}
	slices.SortFunc(all, newestPaymentFirst)
	return slices.Compact(all) // each is listed under both parties
}

// paymentFilter parses the filters of q. It returns an account that q names, or zero, and a predicate.
func (pr *Presenter) paymentFilter(q PaymentsRequest) (party record.ID, fits func(ledger.Payment) bool, err error) {
	var who, with record.ID
	if q.Who != "" {
		if who, err = view.FindAccount(pr.State, q.Who); err != nil {
			return who, nil, err
		}
	}
	if q.With != "" {
		if with, err = view.FindAccount(pr.State, q.With); err != nil {
			return who, nil, err
		}
	}
	during, err := parseTimeRange(q.From, q.To)
	return cmp.Or(who, with), func(p ledger.Payment) bool {
		return (q.With == "" || p.From == with || p.To == with) &&
			(q.Who == "" || p.From == who || p.To == who) && (q.Unit == "" || q.Unit == p.Unit) &&
			(q.Status == "" || q.Status == p.Status.String()) && during.contains(listedAt(pr, p))
	}, err
}

func getPayment(pr *Presenter, q IDRequest) (Payment, error) {
	p, err := view.FindPayment(pr.State, q.ID)
	if err != nil {
		return Payment{}, err
	}
	out := pr.payment(p)
	out.ReversedBy, out.Counts = pr.State.Ledger.Reversals(p), acceptedLater(pr, p)
	if pr.State.Network.Steps.Has(p.ID) {
		out.addReturns(pr, p)
	}
	return out, nil
}

func (pr *Presenter) payment(p ledger.Payment) Payment {
	out := Payment{
		ID: p.ID, Asked: p.Asked, From: pr.who(p.From), To: pr.who(p.To), Amount: pr.amount(p.Amount, p.Unit),
		Unit: p.Unit, Sum: pr.sum(p.Amount, p.Unit), Note: p.Note, Time: time.UnixMilli(p.Time).UTC(),
		Status: p.Status.String(), For: idOf(p.For),
		Reverses: idOf(p.Reverses), Pays: idOf(p.Request), Answer: p.Answer,
		Purpose: payments.PaymentPurpose(pr.View, p),
		Cause:   pr.cause(p), Levies: paymentLevies(pr, p), Acted: pr.acted(p.ID, p.From), Day: statedDay(pr, p),
		Doubt: pr.localize(payments.SlipDoubt(pr.View, p)),
	}
	out.Address = payeeAddress(pr, p)
	final := p.Reverses != record.ID{} && pr.State.People.Has(member.FinalRefunds)
	if left := pr.State.Ledger.Unreturned(p); left > 0 && !final && accounts.TakesRefunds(pr.State, p.From) {
		out.Left = pr.amount(left, p.Unit)
	}
	if p.Asked {
		out.Pays, out.PaidBy, out.Acted = nil, out.Pays, pr.acted(p.ID, p.To)
		out.PayerAbsent = payerAbsence(pr, p)
	}
	if pr.State.Ledger.IsGift(p) {
		out.For, out.Cause.About = nil, nil
	}
	out.Decided = idOf(books.CorrectionOf(pr.View, p))
	if back, ok := pr.State.Ledger.Returned.Get(p.ID); ok {
		out.Returned = pr.amount(back, p.Unit)
	}
	committed, ok := pr.State.Committed.Ledger.Payments.Get(p.ID)
	out.Committed = ok && committed.Status == p.Status
	out.Delivery = pr.actDelivery(p.ID, out.Committed)
	if !out.Committed {
		out.Waits = pr.pendingReason(p.ID)
	}
	return out
}

// getAutoAcceptRules returns the user's auto-accept rule.
func getAutoAcceptRules(pr *Presenter, _ Nothing) (RulesResponse, error) {
	out := RulesResponse{[]Rule{}}
	clauses, _ := pr.State.Ledger.Rules.Get(pr.Me.ID)
	for _, c := range clauses {
		out.Rules = append(out.Rules, Rule{pr.amount(c.Max, c.Unit), c.Unit, pr.whos(c.From)})
	}
	return out, nil
}
