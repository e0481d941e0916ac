package activity

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func acceptAgreement(a *Actor) any {
	current, _ := a.People.CurrentAgreement()
	return member.AgreeBody{Agreement: current.Decision}
}

func endorseSomebody(a *Actor) any { return member.EndorseBody{Person: a.randomPerson()} }

func endSuspension(a *Actor) any {
	for id, x := range a.People.Suspensions.All() {
		return member.RestoreBody{Person: id, Decision: x.Decision}
	}
	return nil
}

var expiryWriters = map[string]writer{coop.KindExpire: rarely(expireDocument), coop.KindForget: rarely(forgetLeaver)}

// expireDocument names a leaver's listing, since the rules cannot tell it from a profile.
func expireDocument(a *Actor) any {
	for id, l := range a.Listings.All() {
		if m, _ := a.People.Person(l.Owner); m.Gone() && !a.Erasures.Has(id) {
			return coop.ExpireBody{Person: m.ID, Docs: []record.ID{id}, Profile: a.chance(4)}
		}
	}
	return coop.ExpireBody{Person: a.randomPerson(), Docs: []record.ID{a.erasable()}}
}

func forgetLeaver(a *Actor) any {
	for id, m := range a.People.Members.All() {
		if m.Gone() && a.KeepsProfile(m) {
			return coop.ForgetBody{Person: id}
		}
	}
	return coop.ForgetBody{Person: a.randomPerson()}
}
