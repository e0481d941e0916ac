package booksapi

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/node/service/orders"
	"coop/ui/api"
)

// allowanceCommands lists the commands for buyers' allowances.
var allowanceCommands = []api.CommandSpec{
	api.DeclareCommand[orders.ApproveCosts]("approve-costs",
		"approve what buyers have cost the co-op, as a second signer"),
	api.DeclareCommand[orders.DeclineCost]("decline-cost", "decline a cost that exceeds a buyer's allowance"),
}

// CostsRoute is the endpoint for buyers' allowances.
var CostsRoute = api.DeclareQuery(listCosts, api.Route[CostsRequest, CostsResponse]{
	Path: "costs",
	Does: "list what buyers' invoices and refunds have cost the co-op, and what is left of their allowances",
})

type (
	// CostsRequest selects costs.
	CostsRequest struct {
		api.Page
		Open bool `json:"open,omitempty"` // only those that await review
	}

	// CostsResponse lists costs, newest first.
	CostsResponse struct {
		Costs      []Cost              `json:"costs"`
		Next       string              `json:"next,omitempty"`
		Allowances []SpendingAllowance `json:"allowances"` // on the first page: of buyers, and all that are partly used
	}

	// SpendingAllowance says how much more one buyer may cost the co-op before a second signer reviews it.
	SpendingAllowance struct {
		Who   api.Who `json:"who"`
		Unit  string  `json:"unit"`
		Total string  `json:"total"`
		Left  string  `json:"left"`
	}

	// Cost is a refund, or the part of an invoice that members' payments do not cover.
	Cost struct {
		ID     record.ID      `json:"id"`
		By     api.Who        `json:"by"`
		Time   time.Time      `json:"time"`
		What   *api.Localized `json:"what"`
		About  *api.Item      `json:"about,omitempty"` // the order or the purchase
		Fund   api.Who        `json:"fund"`
		To     api.Who        `json:"to"`
		Amount string         `json:"amount"`
		Unit   string         `json:"unit"`
		// spent (within the allowance, not reviewed), waiting (beyond it, not booked), approved, declined, or
		// replaced (not booked, because its invoice was corrected)
		Status     string   `json:"status"`
		Reviewer   *api.Who `json:"reviewer,omitempty"`
		Answer     string   `json:"answer,omitempty"` // the reviewer's note
		Committed  bool     `json:"minuted"`          // whether its status is committed
		MayApprove bool     `json:"may_approve"`
		MayDecline bool     `json:"may_decline"`
		// what is left of a spent cost whose invoice was lowered or withdrawn since; absent if all of it is
		Remaining string `json:"remaining,omitempty"`
	}
)

func listCosts(pr *api.Presenter, q CostsRequest) (out CostsResponse, err error) {
	newestFirst := func(a, b allowance.Cost) int { return cmp.Compare(b.Rank, a.Rank) }
	page, err := api.NewPager(q.Page, newestFirst, api.FindIn(pr, orders.FindCost))
	if err != nil {
		return out, err
	}
	all := pr.State.Allowances.Of(record.ID{})
	if q.Open {
		all = pr.State.Allowances.Unreviewed()
	}
	page.OfferSorted(all)
	reviewers := allowance.ReviewersOf(pr.State.People)
	out.Costs, out.Next = api.ConvertPage(page, func(c allowance.Cost) Cost { return costRow(pr, reviewers, c) },
		func(row Cost) record.ID { return row.ID })
	out.Allowances = []SpendingAllowance{}
	if q.After == "" {
		out.Allowances = spendingAllowances(pr)
	}
	return out, nil
}

func costRow(pr *api.Presenter, reviewers allowance.Reviewers, c allowance.Cost) Cost {
	committed, _ := pr.State.Committed.Allowances.Costs.Get(c.ID)
	out := Cost{
		ID: c.ID, By: pr.Who(c.By), Time: time.UnixMilli(c.Time).UTC(),
		What:  pr.Localize(orders.CostPurpose(pr.View, c)),
		About: pr.Item(c.Cause), Fund: pr.Who(c.Fund), To: pr.Who(c.To), Amount: pr.FormatAmount(c.Amount,
			c.Unit), Unit: c.Unit,
		Status: string(c.Status), Answer: c.Answer, Committed: committed.Status == c.Status,
		MayApprove: c.Status != allowance.Approved && reviewers.MayApprove(c, pr.Me.ID),
		MayDecline: reviewers.MayDecline(c, pr.Me.ID),
	}
	if c.To == (record.ID{}) { // the customer of a sale has no name
		out.To = api.Who{}
	}
	if n := orders.TakenBack(pr.State, c); n > 0 {
		out.Remaining = pr.FormatAmount(c.Amount-n, c.Unit)
	}
	out.Reviewer = pr.OptionalWho(c.Reviewer)
	return out
}

func spendingAllowances(pr *api.Presenter) []SpendingAllowance {
	all := []SpendingAllowance{}
	people := pr.State.People
	costs := &pr.State.Allowances
	for id, m := range people.Members.All() {
		for _, u := range people.Units {
			if k := (ledger.AccountKey{Unit: u.Code, Owner: id}); people.MayBuy(m) || costs.Used(k) > 0 {
				all = append(all, SpendingAllowance{
					Who: pr.Who(id), Unit: u.Code, Total: pr.FormatAmount(people.SpendingAllowance(u.Code), u.Code),
					Left: pr.FormatAmount(costs.Left(people, k), u.Code),
				})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b SpendingAllowance) int { return api.CompareNames(a.Who, b.Who) })
	return all
}

// WouldWait is [orders.AllowanceWarning] in the user's language.
func WouldWait(pr *api.Presenter, unit string, amount int64) *api.Localized {
	return pr.Localize(orders.AllowanceWarning(pr.View, unit, amount))
}
