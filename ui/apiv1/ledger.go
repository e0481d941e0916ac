package apiv1

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

type (
	payment struct {
		ID      record.ID `json:"id"`
		Request bool      `json:"request"`
		From    string    `json:"from"`
		To      string    `json:"to"`
		Amount  string    `json:"amount"`
		Unit    string    `json:"unit"`
		Note    string    `json:"note"`
		For     string    `json:"for,omitempty"`
		Time    time.Time `json:"time"`
		Status  string    `json:"status"`
		Minuted bool      `json:"minuted"`
		Waits   string    `json:"waits,omitempty"`
	}
	balance struct {
		Who       string `json:"who"`
		Unit      string `json:"unit"`
		Balance   string `json:"balance"`
		Reserved  string `json:"reserved"`
		Limit     string `json:"limit"`
		Available string `json:"available"`
		Awaited   bool   `json:"awaited,omitempty"`
	}
	ledger struct {
		Balances []balance `json:"balances"`
		Payments []payment `json:"payments"`
	}
)

// Ledger is the [Query] for the balances and payments of one account, or of all
// accounts if who is empty. Payments are listed oldest first.
func Ledger(ctx context.Context, c *api.Client, who string) (any, error) {
	accounts, err := allPages(ctx, c, api.AccountsR, api.AccountQ{Who: who})
	if err != nil {
		return nil, err
	}
	all, err := allPages(ctx, c, api.PaymentsR, api.PaymentsQ{Who: who})
	return ledger{each(accounts.Balances, convertBalance), each(reversed(all.Payments), convertPayment)}, err
}

func convertPayment(p api.Payment) payment {
	return payment{
		p.ID, p.Asked, name(p.From), name(p.To), p.Amount, p.Unit, p.Note, idText(p.For), p.Time, p.Status, p.Minuted,
		text(p.Waits),
	}
}

func convertBalance(b api.Balance) balance {
	return balance{name(b.Who), b.Unit, b.Balance, b.Reserved, b.Limit, b.Available, b.Awaited}
}
