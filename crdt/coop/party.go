package coop

import (
	"cmp"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// Party identifies whose quotas a record is charged to (docs/protocol/accepting.md 7.1). Anyone
// can introduce invented people, so only a person in the committed log is a party
// of their own. All uncommitted people whom that person introduced, directly or
// not, share a second party with Newcomers set.
type Party struct {
	Person    record.ID
	Newcomers bool
}

// parties caches the party of each history branch. It is valid while the number of
// committed persons stays the same.
type parties struct {
	persons int
	of      map[int32]Party
}

// partyOf returns the party of an admitted record. It depends only on the record's
// ancestors and the committed log.
func (c *Coop) partyOf(ref history.Ref) Party {
	persons := c.committed.People.Persons
	if c.parties.persons != persons.Len() {
		c.parties = parties{persons.Len(), map[int32]Party{}}
	}
	p, known := c.parties.of[c.h.Branch(ref)]
	if !known {
		p.Person, known = persons.Get(c.h.At(ref).Owner)
		if !known {
			p = c.newcomersParty(c.h.Introducer(ref))
		}
		c.parties.of[c.h.Branch(ref)] = p
	}
	return p
}

func (c *Coop) newcomersParty(ref history.Ref) Party { return Party{c.partyOf(ref).Person, true} }

// Party returns the party of a record that need not be admitted yet, or zero if no
// record introduces its device.
func (c *Coop) Party(cl Claim) Party {
	if c.h.Len() == 0 {
		return Party{}
	}
	// a known device is accepted whoever signed its device grant
	byRequest := cl.grant != nil && !c.introduced(cl.Device)
	for _, a := range []*Acts{c.committed, c.layer, cmp.Or(c.lenient, c.layer)} {
		d, ok := a.People.Devices.Get(cl.Device)
		if byRequest {
			d.Member, ok = a.People.Persons.Get(cl.grant.Member)
		}
		if ok && c.committed.People.Members.Has(d.Member) {
			return Party{Person: d.Member}
		}
		if m, ok := a.People.Members.Get(d.Member); ok {
			return c.newcomersParty(c.find(m.Admitted))
		}
	}
	by, ok := c.h.IntroducedBy(cl.Device)
	if !ok && cl.grant != nil {
		by, ok = c.h.RootIntroducedBy(cl.grant.SignedBy)
	}
	if !ok {
		return Party{}
	}
	return c.newcomersParty(by)
}

// Trusted is the total [Coop.Trust] at which records are accepted without being
// charged to any quota.
const Trusted = 2

// Trust returns the weight of an acknowledgement by an authorized device of party
// p. A full member counts 1, because nobody can create one alone. A sole teller
// counts [Trusted], because each of its records is committed at once. Anyone else
// counts 0.
func (c *Coop) Trust(p Party, device record.Key) int {
	if c.h.Len() == 0 {
		return Trusted // of the founding record
		// only the founding record can arrive
	}
	people := c.committed.People
	if len(people.Tellers) == 1 && people.Tellers[0] == device {
		return Trusted
	}
	if m, _ := people.Members.Get(p.Person); m.Full() && !p.Newcomers {
		return 1
	}
	return 0
}

// MaxBranches is the number of a device's chain branches that its own member can
// vouch for. A copied data directory causes two.
const MaxBranches = 4

// Extra weights, in bytes, of records that cost every node more than their size.
// They are node policy, not rules of the state machine.
const (
	branchWeight       = 64 << 10 // some queries visit every branch
	personWeight       = 16 << 10 // some queries visit every person
	forcedChangeWeight = 1 << 20  // every forced change is rechecked whenever a teller writes
)

// Toll is the extra cost of accepting a record from a peer.
type Toll struct {
	Weight int64 // bytes charged in addition to the record's length
	Excess bool  // a fork takes it beyond one chain's limits; its member can vouch for very few of these
}

// Toll returns the toll of a record whose ancestors are all admitted.
func (c *Coop) Toll(r *record.Record) (t Toll) {
	branches, another := c.h.Branches(r.Device, r.Prev)
	if another {
		t.Weight = branchWeight
		branches++
	}
	tooManyBranches := another && branches > MaxBranches
	t.Excess = tooManyBranches || (branches > 1 && c.library.Exceeds(r))
	switch r.Kind {
	case member.KindAdmit:
		t.Weight += personWeight
	case member.KindForcedChange:
		t.Weight += forcedChangeWeight
	case proposal.KindOpen, proposal.KindPoll:
		t.Weight += int64(len(record.ID{}) * len(c.committed.People.Voters())) // a proposal stores its electorate
	}
	return t
}
