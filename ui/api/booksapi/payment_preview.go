package booksapi

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/service/books"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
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
		Who    api.Who `json:"who"`
		Amount string  `json:"amount"`
		Unit   string  `json:"unit"`
		Now    Balance `json:"now"`              // the account now; its reserved amount is for pending payments
		Then   Balance `json:"then"`             // the same, with this payment alone applied to the balance
		Agreed bool    `json:"agreed,omitempty"` // whether the payee accepts the payment automatically

		Projected string `json:"projected"` // the balance after this and the user's pending payments
		// an identical one that is unanswered or less than a day old
		Duplicate *api.Payment `json:"duplicate,omitempty"`

		// Levies is a pointer so that PreviewResponse stays comparable.
		Levies  *[]api.LevyCharge `json:"levies,omitempty"`  // what the payer pays on top
		Total   string            `json:"total"`             // the amount with those levies
		Warning *api.Localized    `json:"warning,omitempty"` // set if the user's account would be near a limit
		Rounded *api.Localized    `json:"rounded,omitempty"` // set if the amount is a time that had to be rounded

		DayWarning *api.Localized `json:"day_warning,omitempty"` // set if the day is long ago or in an audited year
	}
)

func previewPayment(pr *api.Presenter, q PreviewRequest) (out PreviewResponse, err error) {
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
		Who: pr.Who(who), Amount: ledger.FormatAmount(n, unit), Unit: unit.Code, Now: presentBalance(pr, mine, unit),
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
	if levies := api.LevyCharges(pr, charges, unit.Code); levies != nil {
		out.Levies = &levies
	}
	if !q.Asked {
		change -= charges.Total()
	}
	out.Warning = pr.Localize(books.LimitWarning(pr.View, mine, change))
	out.Rounded = DescribeRounding(pr, q.Amount, unit.Code)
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
		out.DayWarning = pr.Localize(payments.DayWarning(pr.View, day))
	}
	if earlier, ok := payments.DuplicatePaymentOn(pr.View, p, day); ok {
		out.Duplicate = new(pr.Payment(earlier))
	}
	return out, nil
}

// DescribeRounding says to what a typed time is rounded in a unit. It returns nil if nothing is rounded.
func DescribeRounding(pr *api.Presenter, typed, code string) *api.Localized {
	unit, _ := pr.State.People.Unit(code)
	nearest, ok := parse.NearestTime(typed, unit.Code, int(unit.Scale))
	n, err := ledger.ParseAmount(nearest, unit)
	if !ok || err != nil {
		return nil
	}
	return pr.Localize(reason.New("amount/rounded", typed, ledger.FormatAmount(n, unit)))
}
