package service

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/network"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/report"
	"coop/node/service/books"
	"coop/node/service/networks"
	"coop/node/view"
)

// reserveCautions warns of a dividend that is within the surplus and still takes reserves: the members have put a part
// of that surplus into funds, or losses have used it up. One that exceeds the surplus has its own warning.
func reserveCautions(v *view.View, b period.DividendBody) []*reason.Reason {
	exceeds := func(n int64) bool { return books.CheckDividend(v.State, b.Unit, n, b.From, b.To) != nil }
	last, closed := v.State.Books.Periods.Get(b.To)
	if !closed || exceeds(b.Amount) {
		return nil
	}
	if n := setAsideSince(v, b.Unit, last.Until-1); exceeds(b.Amount + n) { // earlier grants are of earlier surpluses
		return []*reason.Reason{reason.New("caution/set-aside", reason.Amount{N: n, Unit: b.Unit})}
	}
	var own int64
	for _, f := range report.BooksOf(&v.State.Acts, b.Unit).Annual(v.State.YearEnv().Of(v.Today())).Equity.Parts {
		if f.Class == report.Treasury {
			own = max(0, f.Amount)
		}
	}
	if b.Amount > own {
		return []*reason.Reason{reason.New("caution/takes-capital", reason.Amount{N: own, Unit: b.Unit})}
	}
	return nil
}

// setAsideSince returns what the treasury has given to funds from a month on, and what open proposals would give them.
func setAsideSince(v *view.View, unit string, first period.Month) (sum int64) {
	for f, total := range v.State.Years.Flows(unit, first, report.AllYears().Until) {
		if f.Label == fund.LabelGrant && f.From == v.State.People.Coop {
			sum += total.Amount
		}
	}
	for id := range v.State.Proposals.Undecided.All() {
		p, _ := v.State.Proposals.Proposals.Get(id)
		for _, e := range p.Effects {
			if e.Kind != proposal.EffectFund {
				continue
			}
			if b := proposal.BodyOf[fund.FundBody](e); b.Unit == unit {
				sum += b.Amount
			}
		}
	}
	return sum
}

// networkCautions warns of what a vote on the terms with a network would do besides, and in the network itself of a
// vote that another delegate has cast.
func networkCautions(v *view.View, p proposal.Proposal) (all []*reason.Reason) {
	for _, e := range p.Effects {
		if e.Kind == proposal.EffectNetwork {
			all = append(all, termsCautions(v, proposal.BodyOf[network.Terms](e))...)
		}
	}
	if shared := networks.SharedVoteWarning(v, p.ID); shared != nil {
		all = append(all, shared)
	}
	return all
}

func termsCautions(v *view.View, t network.Terms) (all []*reason.Reason) {
	link, _ := v.State.Network.Link()
	if t.Limit == 0 && !t.KeepsLimit {
		if warning := networks.LeavingWarning(v); warning != nil {
			all = append(all, warning)
		}
	}
	for _, id := range t.Delegates {
		if !t.KeepsDelegates && t.ID == link.Terms.ID && slices.Contains(link.Former, id) {
			all = append(all, reason.New("caution/network-former", id))
		}
	}
	return all
}
