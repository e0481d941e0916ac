package orders

import (
	"fmt"
	"net/url"
	"strings"

	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// maxEmailLink is the longest link that mail programs take without cutting it off.
const maxEmailLink = 2000

// supplierNote returns what an order tells its supplier besides the articles.
func supplierNote(pr *api.Presenter, o ordersapi.Order) (note string) {
	if o.Supplier != nil {
		_, note = orders.SupplierNote(pr.State, o.Supplier.ID)
	}
	return note
}

// supplierEmail returns the address to which an order is sent, or "" if no buyer has entered one.
func supplierEmail(pr *api.Presenter, o ordersapi.Order) (address string) {
	if o.Supplier != nil {
		_, address = orders.SupplierEmail(pr.State, o.Supplier.ID)
	}
	return address
}

func saveSupplierNote(r *kit.Request) (string, error) {
	cmd := orders.SetSupplierNote{Supplier: r.PathValue("id"), Note: r.Typed("note"), Email: r.Edited("email")}
	err := r.ReadView(func(pr *api.Presenter) error {
		supplier, err := orders.FindSupplier(pr.View, cmd.Supplier)
		if r.Edited("note") == nil { // the command cannot leave it out
			_, cmd.Note = orders.SupplierNote(pr.State, supplier.ID)
		}
		return err
	})
	if err != nil {
		return "", err
	}
	next, err := r.Sign(cmd)
	return next, kit.IgnoreUnchanged(err)
}

// orderEmail returns a link that writes an order with a pickup in the user's mail program, or "" if the order is empty
// or too long for one.
func orderEmail(pr *api.Presenter, r *kit.Request, o ordersapi.OrderResponse) string {
	var lines []string
	for _, a := range o.ToOrder() {
		lines = append(lines, fmt.Sprintf("%s [%s]", describeOrdered(r, a), a.Code))
	}
	when := r.Language.Say("Please deliver before {0}.", r.FormatDate("Monday 2 January", *o.Pickup)+", "+
		r.FormatDate("15:04", *o.Pickup))
	body := strings.TrimSpace(strings.Join([]string{when, strings.Join(lines, "\n"), supplierNote(pr, o.Order)},
		"\n\n"))
	query := url.Values{"subject": {pr.State.People.Name + ": " + o.Title},
		"body": {strings.ReplaceAll(body, "\n", "\r\n")}}
	link := "mailto:" + url.PathEscape(supplierEmail(pr, o.Order)) + "?" +
		strings.ReplaceAll(query.Encode(), "+", "%20")
	if lines == nil || len(link) > maxEmailLink {
		return ""
	}
	return link
}

// describeOrdered says how much of an article is ordered, so that a supplier cannot mistake pieces for cases.
func describeOrdered(r *kit.Request, a ordersapi.OrderArticle) string {
	goods := func(quantity string) string {
		if a.Weighed {
			return r.Language.Number(quantity) + " kg " + a.Name
		}
		return r.Language.Number(quantity) + " × " + orders.WithSize(a.Name, a.Measure)
	}
	switch {
	case a.Loose || (!a.Weighed && a.Case == "1"):
		return goods(a.Ordered)
	case a.Cases == 1:
		return r.Language.Say("1 case of {0}", goods(a.Case))
	}
	return r.Language.Say("{0} cases, each of {1}", fmt.Sprint(a.Cases), goods(a.Case))
}
