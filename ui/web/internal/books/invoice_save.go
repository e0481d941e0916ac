package books

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// typedInvoice reads the form as an invoice for orders.
func typedInvoice(v *kit.Request) orders.EnterInvoice {
	typed := func(name string) *string { return new(v.Typed(name)) }
	cmd := orders.EnterInvoice{
		Total: typed("total"), Credit: v.Typed("credit") != "", Number: typed("number"), Day: typed("day"),
		Deposits: typed("deposits"), Returned: typed("returned"), Shelf: typed("shelf"), Delivery: typed("delivery"),
		Discount: typed("discount"), DeliverySharing: v.Typed("delivery_sharing"),
		DiscountSharing: v.Typed("discount_sharing"), Note: typed("note"), Photos: shared.PhotosToKeep(v),
		Additional: v.Typed("additional") != "", Attached: postedAttached(v), Tax: v.Edited("tax"),
	}
	list := v.PostForm["order"]
	if strings.HasPrefix(v.URL.Path, "/invoices/") {
		cmd.Corrects, cmd.Version = v.PathValue("id"), v.Typed("version")
	} else if len(list) == 0 {
		list = []string{v.PathValue("id")}
	}
	for _, id := range list {
		cmd.Orders = append(cmd.Orders, orders.InvoicedOrder{Order: id, Goods: v.Typed(goodsField + id)})
	}
	return cmd
}

func reviewInvoice(v *kit.Request) (string, error) { return v.Review(typedInvoice(v), nil) }

func enterInvoice(v *kit.Request) (string, error) {
	next := strings.TrimSuffix(v.URL.Path, "/edit")
	return v.SignAndConfirm(typedInvoice(v), v.Say("The invoice is saved."), next)
}

// bookInvoice saves a form that starts from a party. If that has orders without an invoice, it first asks about them.
func bookInvoice(v *kit.Request) (string, error) {
	cmd := orders.BookInvoice{
		Corrects: v.PathValue("id"), Version: v.Typed("version"), Issued: v.URL.Path == issuedInvoicePath,
		Party: cmp.Or(v.Typed("name"), v.Typed("party")), New: v.Typed("name") != "", Unit: v.Typed("unit"),
		Total: v.Typed("total"), Credit: v.Typed("credit") != "", Number: new(v.Typed("number")), Day: v.Typed("day"),
		Category: new(v.Typed("category")), Fund: v.Typed("fund"), Additional: v.Typed("additional") != "",
		Attached: postedAttached(v), Tax: v.Edited("tax"), Reduces: new(v.Typed("reduces")),
	}
	if cmd.Corrects != "" {
		return v.SignAndConfirm(cmd, v.Say("The invoice is saved."), "/invoices/"+cmd.Corrects)
	}
	var m orders.OrderMatch
	err := v.ReadView(func(pr *api.Presenter) (err error) {
		if err = checkInvoiceAuthor(pr, cmd.Issued); err == nil {
			m, err = cmd.Orders(pr.View)
		}
		return err
	})
	switch open := orderIDs(m.Open); {
	case err != nil:
		return "", err
	case !slices.Equal(open, v.PostForm[offeredField]):
		if v.PostForm.Has(offeredField) {
			err = reason.New("invoice/orders-changed")
		}
		v.PostForm[offeredField], v.PostForm["order"] = open, orderIDs(m.Likely)
		return kit.ShowAgain, err
	case len(open) > 0 && len(v.PostForm["order"]) > 0:
		return v.SignAndOpen("/invoices/", typedInvoice(v))
	case len(open) > 0:
		cmd.Additional = true
	}
	return v.SignAndOpen("/invoices/", cmd)
}

func orderIDs(orders []order.Order) (ids []string) {
	for _, o := range orders {
		ids = append(ids, o.ID.String())
	}
	return ids
}
