package booksapi

import (
	"cmp"
	"math"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// Rule is one clause of the user's auto-accept rule.
	Rule struct {
		Max  string    `json:"max"`
		Unit string    `json:"unit"`
		From []api.Who `json:"from"` // the payers whom it covers; empty for everyone
	}

	// PaymentsRequest requests payments and payment requests, latest first.
	PaymentsRequest struct {
		Who    string `json:"who,omitempty"`
		Unit   string `json:"unit,omitempty"`
		Status string `json:"status,omitempty"` // such as pending or accepted
		With   string `json:"with,omitempty"`   // only those with this person or the treasury as a party
		From   string `json:"from,omitempty"`   // the first day, such as 2026-01-31, as stated or else as signed
		To     string `json:"to,omitempty"`     // the last day
		api.Page
	}

	// PaymentsResponse is a page of payments and payment requests.
	PaymentsResponse struct {
		Payments []api.Payment `json:"payments"`
		Next     string        `json:"next,omitempty"`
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

func listPayments(pr *api.Presenter, q PaymentsRequest) (out PaymentsResponse, err error) {
	who, fits, err := paymentFilter(pr, q)
	if err != nil {
		return out, err
	}
	page, err := api.NewPager(q.Page, newestPaymentFirst, api.FindIn(pr, view.FindPayment))
	if err != nil {
		return out, err
	}
	from := ledger.Number(math.MaxUint64)
	if page.After != nil {
		from = page.After.Number
	}
	all := pr.State.Ledger.Latest(from)
	if q.Status == ledger.StatusPending.String() {
		all = slices.Values(pendingPayments(pr, who))
	} else if who != (record.ID{}) {
		all = pr.State.Ledger.LatestOf(who, from)
	}
	page.OfferSorted(api.Filter(all, fits))
	out.Payments, out.Next = api.ConvertPage(page, pr.Payment, func(row api.Payment) record.ID { return row.ID })
	return out, nil
}

// pendingPayments returns the unanswered payments and requests of an account, or of all if it is zero, latest first.
func pendingPayments(pr *api.Presenter, who record.ID) (all []ledger.Payment) {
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
func paymentFilter(pr *api.Presenter, q PaymentsRequest) (party record.ID, fits func(ledger.Payment) bool, err error) {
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
	during, err := api.ParseTimeRange(q.From, q.To)
	return cmp.Or(who, with), func(p ledger.Payment) bool {
		return (q.With == "" || p.From == with || p.To == with) &&
			(q.Who == "" || p.From == who || p.To == who) && (q.Unit == "" || q.Unit == p.Unit) &&
			(q.Status == "" || q.Status == p.Status.String()) && during.Contains(listedAt(pr, p))
	}, err
}

func getPayment(pr *api.Presenter, q api.IDRequest) (api.Payment, error) {
	p, err := view.FindPayment(pr.State, q.ID)
	if err != nil {
		return api.Payment{}, err
	}
	out := pr.Payment(p)
	out.ReversedBy, out.Counts = pr.State.Ledger.Reversals(p), acceptedLater(pr, p)
	if pr.State.Network.Steps.Has(p.ID) {
		out.AddReturns(pr, p)
	}
	return out, nil
}

// getAutoAcceptRules returns the user's auto-accept rule.
func getAutoAcceptRules(pr *api.Presenter, _ api.Nothing) (RulesResponse, error) {
	out := RulesResponse{[]Rule{}}
	clauses, _ := pr.State.Ledger.Rules.Get(pr.Me.ID)
	for _, c := range clauses {
		out.Rules = append(out.Rules, Rule{pr.FormatAmount(c.Max, c.Unit), c.Unit, pr.Whos(c.From)})
	}
	return out, nil
}
