package successor

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

// maxDevicelessAccounts is how many accounts fit one proposal together with the names of their owners.
const maxDevicelessAccounts = 150

// addDeviceless plans the decisions that admit the members without a device again, with their balances. The founding
// record cannot name them, because they have no keys. Their former helpers may not have joined yet, so the membership
// admins help them, with nothing to spend.
func (p planner) addDeviceless(successor record.ID) {
	old := p.State.People
	var all []member.Member
	for _, m := range old.Members.All() {
		if m.WithoutDevice() && !m.Gone() {
			all = append(all, m)
		}
	}
	for part := range slices.Chunk(all, maxDevicelessAccounts/max(1, len(old.Units))) {
		admit := member.DevicelessBody{Helpers: []member.HelperTerms{{Role: member.Sponsor, May: member.AllScopes}}}
		for _, m := range part {
			admit.Names = append(admit.Names, m.Name)
		}
		effects := []proposal.Effect{proposal.NewEffect(proposal.EffectDeviceless, admit)}
		for _, u := range old.Units {
			if b := p.balancesOf(part, u.Code, successor); len(b.Balances) > 0 {
				effects = append(effects, proposal.NewEffect(proposal.EffectBalances, b))
			}
		}
		p.Deviceless = append(p.Deviceless, effects)
	}
}

func (p planner) balancesOf(people []member.Member, unit string, successor record.ID) period.BalancesBody {
	b := period.BalancesBody{Source: p.State.People.Name, Unit: unit}
	for _, m := range people {
		if n := p.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: m.ID}).Balance; n != 0 {
			b.Balances = append(b.Balances, period.OpeningBalance{
				Key: m.ID.String()[:16] + "/" + unit, Account: member.DevicelessID(successor, m.Name), Amount: n,
			})
		}
	}
	return b
}
