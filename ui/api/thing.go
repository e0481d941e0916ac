package api

import (
	"coop/crdt/ledger"
	"coop/crdt/record"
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
	}
)

// thing returns a reference to the thing id, or nil if there is none.
func (v *View) thing(id record.ID) *Thing {
	if t, ok := desk.Identify(v.State, id); ok {
		return new(Thing(t))
	}
	return nil
}

// cause returns the cause of a derived payment, and nil for any other.
func (v *View) cause(p ledger.Payment) *Cause {
	label, what := v.PaymentCause(p)
	if label == "" {
		return nil
	}
	return &Cause{Label: label, What: v.say(what), About: v.thing(p.For)}
}
