package activity_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// A settledFact is a sort of thing that people settle. Once one is committed, no record may change or remove it, be it
// later or concurrent, except for a correction that names it.
type settledFact struct {
	name  string
	since member.Feature // the feature that makes it hold, or "" if it holds under all rules
	// list reports each such fact in a state. Keys and values must be comparable.
	list func(a *coop.Acts, fact func(key, value any))
	// corrects reports whether an accepted act, without a helper's wrapping, is a correction that names the fact. The
	// states are committed ones from some time before and after it. It is nil if the fact cannot be corrected.
	corrects func(before, after *coop.Acts, act *record.Record, key any) bool
}

// settledFacts is checked whenever a random co-op commits.
var settledFacts = []settledFact{
	acceptedPayments,
	boardResults,
	bookedPay,
	collectedPortions,
	decidedProposals,
	declaredResults,
	erasures,
	numberedInvoices,
}

var acceptedPayments = settledFact{name: "the accepted payment", list: func(a *coop.Acts, fact func(key, value any)) {
	for id, p := range a.Ledger.Payments.All() {
		if p.Status == ledger.StatusAccepted {
			fact(id, [...]any{p.From, p.To, p.Amount, p.Unit})
		}
	}
}}

var decidedProposals = settledFact{name: "the decision", list: func(a *coop.Acts, fact func(key, value any)) {
	for id, p := range a.Proposals.Proposals.All() {
		if p.Status == proposal.StatusPassed || p.Status == proposal.StatusRejected && !a.Proposals.Shelved(p) {
			fact(id, [...]any{p.Status, p.Decided, fmt.Sprint(a.Proposals.PollOf(id).Winners)})
		}
	}
}}

var erasures = settledFact{name: "the erasure", list: func(a *coop.Acts, fact func(key, value any)) {
	for doc, by := range a.Erasures.All() {
		fact(doc, by)
	}
}}

// settlement holds the facts of a committed state.
type settlement struct {
	state *coop.State
	facts []map[any]any // for each of settledFacts
}

func settlementOf(s *coop.State) settlement {
	all := make([]map[any]any, len(settledFacts))
	for i, f := range settledFacts {
		if all[i] = map[any]any{}; f.since == "" || s.Committed.People.Has(f.since) {
			f.list(s.Committed, func(key, value any) { all[i][key] = value })
		}
	}
	return settlement{s, all}
}

// checkSettled compares the settled facts with those of the last call. No act may be pending.
func (w *world) checkSettled() error {
	was, is := w.settled, settlementOf(w.State())
	w.settled = is
	if was.state == nil || was.state.ForcedBy != is.state.ForcedBy { // a replacement of tellers may reverse the log
		return nil
	}
	for i, f := range settledFacts {
		for key, value := range was.facts[i] {
			corrects := func(r *record.Record) bool {
				act, _ := coop.Unwrap(r)
				return f.corrects != nil && !is.state.Committed.Problems.Has(r.ID) &&
					f.corrects(was.state.Committed, is.state.Committed, act, key)
			}
			if now := is.facts[i][key]; now != value && !slices.ContainsFunc(w.written[was.state.Records:], corrects) {
				return fmt.Errorf("%s %v was settled as %v, and is now %v", f.name, key, value, now)
			}
		}
	}
	return nil
}

func TestChangeOfSettledFactIsFound(t *testing.T) {
	w := newWorld(0, member.Rules)
	w.commit()
	other := w.State()
	for id, p := range w.State().Proposals.Proposals.All() {
		p.Status = proposal.StatusRejected
		other.Committed.Proposals.Proposals.Put(id, p)
	}
	if w.settled = settlementOf(other); w.checkSettled() == nil {
		t.Error("rejected proposals passed, and the check did not notice")
	}
}
