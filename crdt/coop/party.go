package coop

import (
	"cmp"

	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
)

// Party is against whose limits a record counts. Anybody can introduce people who do not exist. So a party is a person
// whom the minutes know; or all those together whom such a one brought, directly or not, and whom the minutes do not.
type Party struct {
	Person    record.ID
	Newcomers bool
}

// parties remembers those of branches, as long as the minutes know the same people.
type parties struct {
	persons int
	of      map[int32]Party
}

// partyOf returns the party of a record that is held. It depends on the record's past and the minutes alone.
func (c *Coop) partyOf(ref history.Ref) Party {
	persons := c.minuted.People.Persons
	if c.parties.persons != persons.Len() {
		c.parties = parties{persons.Len(), map[int32]Party{}}
	}
	p, known := c.parties.of[c.h.Branch(ref)]
	if !known {
		if p.Person, known = persons.Get(c.h.At(ref).Owner); !known {
			p = c.broughtBy(c.h.Introducer(ref))
		}
		c.parties.of[c.h.Branch(ref)] = p
	}
	return p
}

func (c *Coop) broughtBy(ref history.Ref) Party { return Party{c.partyOf(ref).Person, true} }

// Party returns the party of a record that need not be held; zero if nobody introduced its device.
func (c *Coop) Party(cl Claim) Party {
	if c.h.Len() == 0 {
		return Party{}
	}
	byCard := cl.card != nil && !c.introduced(cl.Device) // else it is taken whoever signed that
	for _, a := range []*Acts{c.minuted, c.layer, cmp.Or(c.lenient, c.layer)} {
		d, ok := a.People.Devices.Get(cl.Device)
		if byCard {
			d.Member, ok = a.People.Persons.Get(cl.card.Member)
		}
		if ok && c.minuted.People.Members.Has(d.Member) {
			return Party{Person: d.Member}
		}
		if m, ok := a.People.Members.Get(d.Member); ok {
			return c.broughtBy(c.find(m.Admitted))
		}
	}
	by, ok := c.h.IntroducedBy(cl.Device)
	if !ok && cl.card != nil {
		by, ok = c.h.RootIntroducedBy(cl.card.SignedBy)
	}
	if !ok {
		return Party{}
	}
	return c.broughtBy(by)
}

// Trusted is how much Trust it takes together for records to be taken at no cost to anybody.
const Trusted = 2

// Trust returns what the word of a party counts, by one of its devices that stands: 1 of a full member, whom nobody
// can make alone; Trusted of the only teller, each of whose records is final; else 0.
func (c *Coop) Trust(p Party, device record.Key) int {
	if c.h.Len() == 0 {
		return Trusted // of the founding record
	}
	people := c.minuted.People
	if len(people.Tellers) == 1 && people.Tellers[0] == device {
		return Trusted
	}
	if m, _ := people.Members.Get(p.Person); m.Full() && !p.Newcomers {
		return 1
	}
	return 0
}

// MaxBranches is for how many branches of a device its own person can vouch: a home that was copied makes two.
const MaxBranches = 4

// What a record weighs besides its bytes, where it costs every node more than those. They are rules of nodes.
const (
	branchWeight = 64 << 10 // some questions look at each branch
	personWeight = 16 << 10 // and at each person
	reseatWeight = 1 << 20  // each is looked at whenever a teller writes
)

// Toll is what it takes for a record to be taken.
type Toll struct {
	Weight int64 // beyond the record's length, in bytes
	Excess bool  // it has by a fork what one chain may not have: its own person can vouch for very few such
}

// Toll returns that of a record whose past is held.
func (c *Coop) Toll(r *record.Record) (t Toll) {
	branches, another := c.h.Branches(r.Device, r.Prev)
	if another {
		t.Weight = branchWeight
		branches++
	}
	t.Excess = another && branches > MaxBranches || branches > 1 && c.library.Exceeds(r)
	switch r.Kind {
	case member.KindAdmit:
		t.Weight += personWeight
	case member.KindReseat:
		t.Weight += reseatWeight
	case proposal.KindOpen:
		t.Weight += int64(len(record.ID{}) * len(c.minuted.People.Voters())) // it keeps its electorate
	}
	return t
}
