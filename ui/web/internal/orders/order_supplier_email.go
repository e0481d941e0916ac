package orders

import (
	"fmt"
	"net/url"
	"strings"

	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// maxEmailLink is the longest link that mail programs take without cutting it off.
const maxEmailLink = 2000

// supplierNote returns what an order tells its supplier besides the articles.
func supplierNote(v *api.View, o api.Order) (note string) {
	if o.Supplier != nil {
		_, note = desk.SupplierNote(v.State, o.Supplier.ID)
	}
	return note
}

func saveSupplierNote(v *kit.Visit) (string, error) {
	next, err := v.Sign(wish.SetSupplierNote{Supplier: v.PathValue("id"), Note: v.Typed("note")})
	return next, kit.IgnoreUnchanged(err)
}

// orderEmail returns a link that writes an order with a pickup in the user's mail program, or "" if the order is empty
// or too long for one.
func orderEmail(v *api.View, r *kit.Visit, o api.OrderA) string {
	var lines []string
	for _, a := range o.ToOrder() {
		goods := "× " + desk.WithSize(a.Name, a.Measure)
		if a.Weighed {
			goods = "kg " + a.Name
		}
		lines = append(lines, fmt.Sprintf("%s %s [%s]", r.Language.Number(a.Ordered), goods, a.Code))
	}
	when := r.Language.Say("Please deliver before {0}.", r.FormatDate("Monday 2 January", *o.Pickup)+", "+
		r.FormatDate("15:04", *o.Pickup))
	body := strings.TrimSpace(strings.Join([]string{when, strings.Join(lines, "\n"), supplierNote(v, o.Order)}, "\n\n"))
	query := url.Values{"subject": {v.State.People.Name + ": " + o.Title},
		"body": {strings.ReplaceAll(body, "\n", "\r\n")}}
	link := "mailto:?" + strings.ReplaceAll(query.Encode(), "+", "%20")
	if lines == nil || len(link) > maxEmailLink {
		return ""
	}
	return link
}
