package api

import (
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/desk"
)

type (
	// Thing refers to what a task or a payment is about.
	Thing struct {
		Kind  string    `json:"kind"` // such as deal, order, shift, meeting or expense; new kinds may be added
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
	}

	// Cause explains a payment that the rules made, such as the charge for an order.
	Cause struct {
		Label string `json:"label"`           // the type of payment, such as "order/charge"
		What  *Said  `json:"what,omitempty"`  // what it is for
		About *Thing `json:"about,omitempty"` // the deal, order or other thing that caused it

		// the names of what the user got, if it is their charge for an order
		Goods *[]string `json:"goods,omitempty"`
	}
)

// Bought names the first few of the goods.
func (c Cause) Bought() string {
	const maxNames = 5
	switch {
	case c.Goods == nil:
		return ""
	case len(*c.Goods) > maxNames:
		return strings.Join((*c.Goods)[:maxNames], ", ") + ", …"
	}
	return strings.Join(*c.Goods, ", ")
}

// optionalList returns a list for a struct that a release made comparable, and so cannot hold a slice.
func optionalList[T any](all []T) *[]T {
	if len(all) == 0 {
		return nil
	}
	return &all
}

// thing returns a reference to the thing id, or nil if there is none.
func (v *View) thing(id record.ID) *Thing {
	if t, ok := desk.Identify(v.State, id); ok {
		return new(Thing(t))
	}
	for _, r := range v.Requests {
		if r.ID == id {
			return &Thing{Kind: "request", ID: id, Title: desk.SaleReference(id)}
		}
	}
	return nil
}

// cause returns the cause of a derived payment or a gift, and nil for any other.
func (v *View) cause(p ledger.Payment) *Cause {
	label, what := v.PaymentCause(p)
	if label == "" {
		return nil
	}
	said := v.localize(what)
	if v.namesPlainly {
		if levy := v.NameLevy(p); levy != nil {
			said.Text = v.speaker.Text(*levy)
		}
	}
	return &Cause{Label: label, What: said, About: v.thing(p.For), Goods: optionalList(v.GoodsPaidFor(p))}
}
