package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/service/books"
	"coop/node/service/payments"
	"coop/node/view"
)

type (
	// PreviewRequest asks what a payment or a payment request would do to the user's account. It does not check whether
	// the rules allow it: for that, send the command with the try parameter.
	PreviewRequest struct {
		Who    string `json:"who,omitempty"` // the other party: a name, an ID prefix, or "treasury"
		Amount string `json:"amount,omitempty"`
		Unit   string `json:"unit,omitempty"`  // default: the unit that the amount names, or the co-op's first
		Asked  bool   `json:"asked,omitempty"` // whether it is a request instead of a payment
		Day    string `json:"day,omitempty"`   // the day on which it happened, such as 2027-01-31
	}
	// PreviewResponse shows the user's account before and after a payment or a request.
	PreviewResponse struct {
		Who    Who     `json:"who"`
		Amount string  `json:"amount"`
		Unit   string  `json:"unit"`
		Now    Balance `json:"now"`              // the account now; its reserved amount is for pending payments
		Then   Balance `json:"then"`             // the same, with this payment alone applied to the balance
		Agreed bool    `json:"agreed,omitempty"` // whether the payee accepts the payment automatically

		Projected string   `json:"projected"`           // the balance after this and the user's pending payments
		Duplicate *Payment `json:"duplicate,omitempty"` // an identical one that is unanswered or less than a day old

		// Levies is a pointer so that PreviewResponse stays comparable.
		Levies  *[]LevyCharge `json:"levies,omitempty"`  // what the payer pays on top
		Total   string        `json:"total"`             // the amount with those levies
		Warning *Localized    `json:"warning,omitempty"` // set if the user's account would be near a limit
		Rounded *Localized    `json:"rounded,omitempty"` // set if the amount is a time that had to be rounded

		DayWarning *Localized `json:"day_warning,omitempty"` // set if the day is long ago or in an audited year
	}
)

func previewPayment(pr *Presenter, q PreviewRequest) (out PreviewResponse, err error) {
	who, err := view.FindRecipient(pr.State, q.Who)
	if err != nil {
		return out, err
	}
	unit, n, err := payments.ReadPaymentAmount(pr.State, q.Amount, q.Unit)
	if err != nil {
		return out, err
	}
	mine := ledger.AccountKey{Unit: unit.Code, Owner: pr.Me.ID}
	out = PreviewResponse{
		Who: pr.who(who), Amount: ledger.FormatAmount(n, unit), Unit: unit.Code, Now: pr.balance(mine, unit),
	}
	p, change := ledger.Payment{From: pr.Me.ID, To: who, Unit: unit.Code, Amount: n}, -n
	if q.Asked {
		p.Asked = true
		p.From = who
		p.To = pr.Me.ID
		change = n
	} else {
		out.Agreed = pr.State.Ledger.Agreed(pr.State.People, p)
	}
	charges := pr.State.Ledger.TradeCharges(pr.State.People, p)
	out.Total = ledger.FormatAmount(n+charges.Total(), unit)
	if levies := levyCharges(pr, charges, unit.Code); levies != nil {
		out.Levies = &levies
	}
	if !q.Asked {
		change -= charges.Total()
	}
	out.Warning = pr.localize(books.LimitWarning(pr.View, mine, change))
	out.Rounded = pr.describeRounding(q.Amount, unit.Code)
	account := pr.State.Ledger.Account(mine)
	out.Then = out.Now
	out.Then.Balance = ledger.FormatAmount(account.Balance+change, unit)
	out.Projected = ledger.FormatAmount(account.Balance-account.Reserved+change, unit)
	day := pr.Today()
	if q.Day != "" {
		stated, err := parse.Day(q.Day)
		if err != nil {
			return out, parse.Or(err, reason.New("request/day", q.Day))
		}
		day = bank.DayOf(stated)
		out.DayWarning = pr.localize(payments.DayWarning(pr.View, day))
	}
	if earlier, ok := payments.DuplicatePaymentOn(pr.View, p, day); ok {
		out.Duplicate = new(pr.payment(earlier))
	}
	return out, nil
}
