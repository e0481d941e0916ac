package orders

import (
	"slices"
	"strconv"

	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

const emptiesPath = "/orders/empties"

// emptiesPage is the choice of a member, and then the form for the containers that they bring back.
type emptiesPage struct {
	People []api.Who
	Member *api.Who
	Rows   []emptiesRow
}

// emptiesRow has the containers of one article from all orders.
type emptiesRow struct {
	Name string
	Left int64
}

func showEmpties(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	if err := order.CheckBuyer(pr.State.People, pr.Me); err != nil {
		return out, err
	}
	d := emptiesPage{People: ordersapi.Customers(pr)}
	if i := slices.IndexFunc(d.People, func(w api.Who) bool { return w.ID.String() == r.FormValue("who") }); i >= 0 {
		d.Member = &d.People[i]
		for _, e := range orders.EmptiesOf(pr.View, d.Member.ID) {
			d.add(e.Article.Name, e.Left())
		}
		for _, e := range orders.ShelfEmptiesOf(pr.View, d.Member.ID) {
			d.add(e.Article.Name, e.Refund.Empties)
		}
	}
	return kit.Page{Template: "order-empties", Title: "Returned empties", Data: d, Style: orderStyle}, nil
}

func (d *emptiesPage) add(name string, count int64) {
	at := slices.IndexFunc(d.Rows, func(row emptiesRow) bool { return text.Same(row.Name, name) })
	if at < 0 {
		at, d.Rows = len(d.Rows), append(d.Rows, emptiesRow{Name: name})
	}
	d.Rows[at].Left += count
}

// Count formats the number of containers.
func (r emptiesRow) Count() string { return strconv.FormatInt(r.Left, 10) }

func returnEmpties(r *kit.Request) (string, error) {
	cmd := orders.ReturnEmpties{Who: r.FormValue("who")}
	for _, f := range r.FilledFields(countField) {
		cmd.Lines = append(cmd.Lines, orders.EnteredLine{Code: f.Name, Count: f.Value})
	}
	return r.SignAndConfirm(cmd, r.Say("The refund is recorded."), emptiesPath)
}
