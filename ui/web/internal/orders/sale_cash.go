package orders

import (
	"slices"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

const cashPath = "/sales/cash"

// cashPage is the list on which the customers who pay at pickup are ticked.
type cashPage struct {
	Sales []api.Sale // oldest first
	Names map[record.ID]string
}

func showCash(v *api.View, _ *kit.Visit) (kit.Page, error) {
	unpaid, err := api.SalesR.Whole(v, api.SalesQ{Unpaid: true})
	d := cashPage{Names: customerNames(v), Sales: slices.DeleteFunc(unpaid.Sales, func(x api.Sale) bool {
		return x.Payment == "refund" || len(desk.WaitingForSale(v.State, x.ID)) > 0
	})}
	slices.Reverse(d.Sales)
	return kit.Page{Template: "sale-cash", Title: "Cash at pickup", Data: d, Style: "sales"}, err
}

func payInCash(v *kit.Visit) (string, error) {
	return v.SignAndConfirm(wish.PaySales{Sales: v.PostForm["sale"]},
		v.Say("The payments are recorded. They are booked once a second person confirms them."), cashPath)
}
