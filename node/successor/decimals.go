package successor

import (
	"slices"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

// rescale converts the plan's amounts for a successor whose units have more decimals. [NewPlan] cannot, because a
// joining member has not seen the founding record yet. Repeating it changes nothing.
func (p *Plan) rescale(successor *member.State) {
	for i, was := range p.Units {
		if u, _ := successor.Unit(was.Code); u.Scale > was.Scale {
			p.multiply(i, u.Minor()/was.Minor())
			p.Units[i] = u
		}
	}
}

// multiply multiplies every amount in the unit with the given index.
func (p *Plan) multiply(index int, factor int64) {
	unit, effects := p.Units[index].Code, slices.Clone(p.Deviceless)
	for _, who := range p.People {
		who.Balances[index] *= factor
		effects = append(effects, who.Grants)
	}
	for _, m := range p.Proposals {
		effects = append(effects, m.Effects)
	}
	for _, list := range effects {
		for i, e := range list {
			list[i] = multiplyEffect(e, unit, factor)
		}
	}
	for i, a := range p.Rule {
		if a.Unit == unit {
			p.Rule[i].Max = min(a.Max*factor, ledger.MaxAmount)
		}
	}
	for i, pay := range p.Payments {
		if pay.Unit == unit {
			p.Payments[i].Amount *= factor
		}
	}
}

// multiplyEffect handles the effects that a plan can have. Bylaws are in whole units, so they stay as they are.
func multiplyEffect(e proposal.Effect, unit string, factor int64) proposal.Effect {
	if e.Kind == proposal.EffectBalances {
		if b := proposal.BodyOf[period.BalancesBody](e); b.Unit == unit {
			for i := range b.Balances {
				b.Balances[i].Amount *= factor
			}
			return proposal.NewEffect(e.Kind, b)
		}
	} else if e.Unit == unit {
		e.Amount *= factor
	}
	return e
}
