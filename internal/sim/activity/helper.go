package activity

import (
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// maxDeviceless is how many members without a device a random co-op admits.
const maxDeviceless = 3

func (a *Actor) helperTerms() member.HelperTerms {
	t := member.HelperTerms{
		Helper: a.randomPerson(), May: oneOf(a, member.AllScopes, 1+member.Scope(a.IntN(int(member.AllScopes)))),
	}
	if a.varies(6) {
		t.Helper, t.Role = record.ID{}, member.Treasurer
	}
	if t.Unlimited = a.chance(6); !t.Unlimited {
		t.Totals = []member.HelperTotal{{Unit: a.unit(), Amount: 4 * a.amount()}}
	}
	return t
}

func admitWithoutDevice(a *Actor) any {
	name := "Neighbour " + string(rune('A'+a.IntN(maxDeviceless)))
	return member.DevicelessBody{Names: []string{name}, Helpers: []member.HelperTerms{a.helperTerms()}}
}

var helperEffectWriters = map[string]writer{
	proposal.EffectDeviceless: admitWithoutDevice,
	proposal.EffectLinks: func(a *Actor) any {
		linked := a.somebodyWho(func(m member.Member) bool { return a.People.Links.Has(m.ID) })
		return effect{Members: []record.ID{linked.ID}}
	},
}

func links(a *Actor) iter.Seq[member.Link] { return values(a.People.Links.All()) }

// helpersRequests yields the requests that wait for a member without a device.
func helpersRequests(a *Actor) iter.Seq[ledger.Payment] {
	return where(recentPayments(a), func(p ledger.Payment) bool {
		return p.Asked && p.Status == ledger.StatusPending && a.People.WithoutDevice(p.From)
	})
}

var countersignRequest = on(helpersRequests, func(_ *Actor, p ledger.Payment) any {
	b := ledger.TransferBody{To: p.To, Unit: p.Unit, Amount: p.Amount, Request: p.ID}
	return coop.OnBehalfBody{Owner: p.From, Kind: ledger.KindTransfer, Body: Encode(b)}
})

// helpedAccounts yields the accounts on which the actor may act, or sometimes all that ever had a helper.
func helpedAccounts(a *Actor) iter.Seq[record.ID] {
	if a.chance(4) {
		return keys(a.People.Helped.All())
	}
	return slices.Values(a.People.HelpedBy(a.Me))
}

// wrappedWriters has what a helper tries to do for someone, which includes votes and other personal acts.
var wrappedWriters = merge(paymentWriters, slipWriters, dealWriters, orderWriters, shopWriters, proposalWriters)

func actOnBehalf(a *Actor, id record.ID) any {
	owner, kinds := *a, coop.Kinds()
	owner.Me, _ = a.People.Members.Get(id)
	if !a.Varied || a.chance(4) {
		b := ledger.TransferBody{To: oneOf(a, a.People.Coop, a.randomPerson()), Unit: a.unit(), Amount: a.amount()}
		return coop.OnBehalfBody{Owner: id, Kind: ledger.KindTransfer, Body: Encode(b)}
	}
	if helped, ok := pick(a, slices.Values(a.People.HelpedBy(owner.Me))); ok && a.chance(3) {
		b := ledger.RequestBody{From: helped, Unit: a.unit(), Amount: a.amount()}
		return coop.OnBehalfBody{Owner: id, Kind: ledger.KindRequest, Body: Encode(b)}
	}
	for _, i := range a.Perm(len(kinds)) {
		write, ok := wrappedWriters[kinds[i]]
		if !ok || (coop.ScopeOf(kinds[i]) == 0 && kinds[i] != proposal.KindCast && !a.chance(10)) {
			continue
		}
		if fields := write(&owner); fields != nil {
			return coop.OnBehalfBody{Owner: id, Kind: kinds[i], Body: Encode(fields)}
		}
	}
	return nil
}

var helperWriters = map[string]writer{
	coop.KindOnBehalf: func(a *Actor) any {
		if a.People.IsOfficer(a.Me) && a.varies(2) {
			if b := countersignRequest(a); b != nil {
				return b
			}
		}
		return on(helpedAccounts, actOnBehalf)(a)
	},
	member.KindLinkObject: on(links, func(a *Actor, l member.Link) any {
		return member.LinkBody{Member: l.Member, Withdraw: a.chance(2)}
	}),
	member.KindLinkLapse: on(links, func(_ *Actor, l member.Link) any {
		return member.LinkBody{Member: l.Member, Act: l.Act}
	}),
	member.KindAuthorize: func(a *Actor) any {
		b := member.AuthorizeBody{Owner: a.Me.ID, Terms: a.helperTerms()}
		if a.chance(3) {
			b.Owner = a.somebodyWho(member.Member.WithoutDevice).ID
		} else if a.Keys != nil && a.varies(20) {
			b.Terms.Helper, b.Terms.Invite = record.ID{}, a.newKey().Public()
		}
		return b
	},
	member.KindUnauthorize: rarely(on(helpedAccounts, func(a *Actor, owner record.ID) any {
		return member.UnauthorizeBody{Owner: owner, Key: oneOf(a, a.Me.ID, a.randomPerson())}
	})),
	member.KindDevicelessChange: rarely(func(a *Actor) any {
		c := member.DevicelessChange{Member: a.somebodyWho(member.Member.WithoutDevice).ID}
		if h, _ := a.People.Helped.Get(c.Member); h.ChangeBy != (record.ID{}) && !a.chance(3) {
			return record.MarshalFields(h.Change)
		}
		switch c.What = oneOf(a, member.ChangeLink, member.ChangeLink, member.ChangeLink, member.ChangeResigned,
			member.ChangeReturned, member.ChangeName, member.ChangeWithdraw); c.What {
		case member.ChangeLink:
			c.Guest = a.somebodyWho(isGuest).ID
		case member.ChangeName:
			c.Name = a.name()
		}
		return record.MarshalFields(c)
	}),
}
