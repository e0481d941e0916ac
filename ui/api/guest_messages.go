package api

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// messageScreen returns the function that replaces the refusals whose figures d hides, or nil if it hides nothing.
// The rules that refuse know nothing of the reader, so every message about someone's balance needs a case here.
func messageScreen(v *view.View) func(reason.Reason) reason.Reason {
	if v.SeesAll() && v.Discretion() == "" {
		return nil
	}
	return func(r reason.Reason) reason.Reason {
		var who record.ID
		hidden := func(arg int, sees func(record.ID) bool) bool {
			if arg >= len(r.Args) { // a peer may send a code without its arguments
				return false
			}
			who = r.Args[arg].ID()
			return !sees(who)
		}
		seesLeaver := func(id record.ID) bool { return v.SeesTrade(id) }
		switch r.Code {
		case "ledger/max-balance":
			if hidden(1, v.SeesBalance) {
				return *reason.New("privacy/max-balance", who)
			}
		case ledger.Short:
			if hidden(2, v.SeesBalance) {
				return *reason.New("privacy/balance", who)
			}
		case "deal/short", "deal/guest-short":
			if hidden(0, v.SeesBalance) {
				return *reason.New("deal/not-covered", who)
			}
		case "expense/short", "round/short", "share/holder-has":
			if hidden(0, v.SeesBalance) {
				return *reason.New("privacy/balance", who)
			}
		case "leaver/more-than-debt", "estate/unsettled", "estate/has-credit", "estate/has-debt":
			if hidden(0, seesLeaver) {
				return *reason.New("privacy/balance", who)
			}
		}
		return r
	}
}
