package member

import "coop/crdt/reason"

// Who returns the message that names the helper.
func (t HelperTerms) Who() *reason.Reason {
	switch {
	case t.Role != "":
		return reason.New("helper/who-role", t.Role)
	case t.Invited():
		return reason.New("helper/who-invited")
	}
	return reason.New("helper/who", t.Helper)
}

// Says returns the message that names the helper, what they may do and their totals.
func (t HelperTerms) Says() *reason.Reason {
	var totals []*reason.Reason
	for _, total := range t.Totals {
		totals = append(totals, reason.New("helper/sum", reason.Amount{N: total.Amount, Unit: total.Unit}))
	}
	switch {
	case t.Unlimited:
		return reason.New("helper/says-unlimited", t.Who(), t.May.Says())
	case totals == nil:
		return reason.New("helper/says-nothing", t.Who(), t.May.Says())
	}
	return reason.New("helper/says", t.Who(), t.May.Says(), totals)
}

// Says returns a message for each of the scopes in s.
func (s Scope) Says() (all []*reason.Reason) {
	for i, name := range []*reason.Reason{
		reason.New("scope/order"), reason.New("scope/pay"), reason.New("scope/trade"), reason.New("scope/shifts"),
	} {
		if s&(1<<i) != 0 {
			all = append(all, name)
		}
	}
	return all
}
