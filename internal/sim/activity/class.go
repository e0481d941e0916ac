package activity

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// votelessClass is the one class that actors create without a vote.
const votelessClass = "Investors"

func (a *Actor) className() string { return oneOf(a, "Users", "Workers", votelessClass) }

var classWriters = map[string]writer{
	member.KindClassConsent: func(a *Actor) any {
		return member.ClassConsentBody{Class: oneOf(a, votelessClass, a.className(), "")}
	},
}

var classEffectWriters = map[string]writer{
	proposal.EffectClass: func(a *Actor) any {
		c := member.Class{Name: oneOf(a, votelessClass, a.className())}
		c.NoVote = c.Name == votelessClass
		if a.chance(2) {
			c.Unit, c.OwnDues, c.Dues, c.OwnLimit, c.Limit = a.unit(), true, a.Int64N(20), true, 100*a.amount()
		}
		if c.OwnDues && a.chance(2) {
			c.Unit = "unknown"
		}
		return c
	},
	proposal.EffectClassEnd: func(a *Actor) any { return effect{Name: a.className()} },
	proposal.EffectClassMove: func(a *Actor) any {
		e := effect{Name: a.className(), Members: []record.ID{a.randomPerson()}}
		if e.Name == votelessClass && len(a.People.Voters()) <= minVoters {
			e.Name = "Users"
		}
		return e
	},
	proposal.EffectClassDemote: func(a *Actor) any { return effect{Name: votelessClass, Member: a.dispensable()} },
}
