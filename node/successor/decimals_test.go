package successor

import (
	"reflect"
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

func TestAmountsKeepTheirValueWithMoreDecimals(t *testing.T) {
	plan := func(decimals uint8) *Plan {
		p := &Plan{Units: []member.Unit{{Code: "hour", Scale: 2}, {Code: "rsd", Scale: decimals}}, People: []person{{}}}
		for _, u := range p.Units {
			n, who := 7*u.Minor(), &p.People[0]
			budget := proposal.Effect{Kind: proposal.EffectBudget, Unit: u.Code, Amount: n}
			opening := period.BalancesBody{Source: "Mill", Unit: u.Code, Balances: []period.OpeningBalance{{Key: "a", Amount: -n}}}
			who.Balances, who.Grants = append(who.Balances, -n), append(who.Grants, budget)
			p.Rule = append(p.Rule, ledger.Accept{Unit: u.Code, Max: n}, ledger.Accept{Unit: u.Code, Max: ledger.MaxAmount})
			p.Payments = append(p.Payments, payment{Unit: u.Code, Amount: n})
			p.Proposals = append(p.Proposals, motion{Effects: []proposal.Effect{budget}})
			p.Deviceless = append(p.Deviceless, []proposal.Effect{proposal.NewEffect(proposal.EffectBalances, opening)})
		}
		return p
	}
	got, want, successor := plan(0), plan(2), member.New()
	successor.Units = want.Units
	for pass := range 2 {
		if got.rescale(successor); !reflect.DeepEqual(got, want) {
			t.Errorf("pass %d gives\n%+v, want\n%+v", pass, got, want)
		}
	}
}
