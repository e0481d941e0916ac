package coop

import (
	"cmp"
	"slices"

	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// TroubleKind says what went wrong by somebody's doing.
type TroubleKind string

// The kinds of trouble.
const (
	TroubleTellers TroubleKind = "tellers" // more tellers forked than the minutes bear
	TroubleFork    TroubleKind = "fork"    // a device signed two records in one slot
	TroubleSpent   TroubleKind = "spent"   // a payment for which another, made elsewhere, left too little
	TroubleInvite  TroubleKind = "invite"  // somebody was admitted by an invite that was used up elsewhere
	TroubleVotes   TroubleKind = "votes"   // one person's votes on one proposal that know nothing of each other
	TroubleLate    TroubleKind = "late"    // a vote after a decision that its author could not know of
	TroubleGone    TroubleKind = "gone"    // acts of a device or person that was put out
	TroubleVoid    TroubleKind = "void"    // another record without effect
)

// Limits of what is shown, so that no flood hides it.
const (
	MaxTroubles = 1000 // the latest
	MaxEvidence = 10   // records of one trouble, and others like it that are named
)

// Trouble is something that was cheated, or that people who could not know of each
// other did, with the records that show it. What one person did of one kind is one
// trouble, that of the latest record, and so is what nobody's devices did; but each
// forked device of a person is one for itself. It is derived from what is held.
type Trouble struct {
	ID       record.ID // a record that made it trouble; it is one of Evidence
	Kind     TroubleKind
	Device   record.Key
	Person   record.ID     // whose device it is; zero: nobody's
	Evidence []record.ID   // what counts, if anything does, stands before ID
	More     int           // further records of this kind and person, or without effect because of the fork
	Others   []record.ID   // some of them
	Reason   reason.Reason // the fold's; zero where nothing is without effect
	Tellers  []record.Key  // TroubleTellers: who forked
	// somebody lost something by it, or can: money, the way in, or a computer. The others are no more than
	// to be known: a late vote
	Costs bool

	// Harmless reports that the records only arrived too late to matter, as
	// happens when honest members work offline: a vote after the decision, or
	// an act that another had already carried out. An interface must not present
	// this as misbehaviour or count it as needing attention. Only ID and Others
	// are considered, but a trouble with Costs is never harmless.
	Harmless bool
}

// Troubles returns what was cheated or went wrong, the latest first: at most
// MaxTroubles, and how many there are. They must not be changed. It costs the
// troubles there are, not their records, once for each change of the fold.
func (c *Coop) Troubles() (found []Trouble, of int) {
	if c.h.Len() == 0 {
		return nil, 0
	}
	if c.settle(); c.shown.troubles == nil {
		c.shown.troubles = c.collectTroubles()
	}
	all := c.shown.troubles
	return all[:min(len(all), MaxTroubles)], len(all)
}

// lookForTrouble returns all troubles there are, and no nil.
func (c *Coop) collectTroubles() []Trouble {
	all := c.layer.tallies.Clone()
	for _, t := range c.contentTallies() {
		if p, _ := c.contents.Problems.Get(t.Latest[0]); !c.awaitsBody(p) {
			c.addTally(all, subject{Kind: TroubleVoid, Of: c.person(c.layer, t.Latest[0])}, t)
		}
	}
	found := append(c.forks(all), c.forkedTellers()...)
	for of, t := range all.All() {
		if of.Kind == TroubleInvite {
			t.Evidence = c.admittedBy(t.Latest[0])
		}
		if of.Kind != TroubleFork {
			found = append(found, c.trouble(of.Kind, t))
		}
	}
	slices.SortStableFunc(found, func(a, b Trouble) int { return cmp.Or(b.rank()-a.rank(), c.latestFirst(a.ID, b.ID)) })
	return append([]Trouble{}, found...)
}

// rank puts first what endangers what is final.
func (t Trouble) rank() int {
	if t.Kind == TroubleTellers {
		return 1
	}
	return 0
}

// trouble shows a tally by its first record.
func (c *Coop) trouble(kind TroubleKind, t tally) Trouble {
	id := t.Latest[0]
	p, void := c.layer.Problems.Get(id)
	if !void {
		p, _ = c.contents.Problems.Get(id)
	}
	return Trouble{
		ID: id, Kind: kind, Device: c.h.At(c.find(id)).Device, Person: c.person(c.layer, id), Reason: p.Reason,
		Evidence: append(slices.Clip(t.Evidence), id), Costs: t.Costs, Harmless: c.isHarmless(kind, t),
		More: t.Count - 1, Others: t.Latest[1:min(len(t.Latest), MaxEvidence+1)],
	}
}

// isHarmless computes [Trouble.Harmless].
func (c *Coop) isHarmless(kind TroubleKind, t tally) bool {
	if kind != TroubleVoid || t.Costs {
		return kind == TroubleLate
	}
	for _, id := range t.Latest {
		if p, _ := c.layer.Problems.Get(id); !isSuperseded(p) {
			return false
		}
	}
	return true
}

// isSuperseded reports whether an act was rejected only because an earlier one
// left nothing for it to do, so that its author has nothing to correct.
func isSuperseded(p Problem) bool {
	switch p.Reason.Code {
	case "proposal/withdrawn", "proposal/decided", "proposal/closed-before", "proposal/not-teller",
		"member/admitted-before", "invite/revoked-before", "device/revoked-before",
		"hide/hidden-before", "hide/not-hidden", "erase/twice", "instalment/paid", ledger.PaidBefore:
		return true
	case "payment/answered":
		// If the other answer had the opposite outcome, the author is mistaken
		// about whether money moved.
		paid := p.Reason.Args[1].String() == ledger.StatusAccepted.String()
		return paid == (p.Kind == ledger.KindAccept)
	}
	return false
}

// forks returns a trouble for each device of a person that signed two records in one slot, and one for all others.
func (c *Coop) forks(all tallies) (found []Trouble) {
	var each []tally
	for _, device := range c.h.Forked() {
		first, second := c.forkPair(device)
		t, _ := all.Get(subject{Kind: TroubleFork, Of: record.ID(device)})
		each = append(each, tally{Count: t.Count + 1, Costs: true, Latest: append([]record.ID{second}, t.Latest...),
			Evidence: []record.ID{first}})
	}
	slices.SortFunc(each, func(a, b tally) int { return c.latestFirst(a.Latest[0], b.Latest[0]) })
	var nobodys *tally
	for _, t := range each {
		switch {
		case c.person(c.layer, t.Latest[0]) != record.ID{}:
			found = append(found, c.trouble(TroubleFork, t))
		case nobodys == nil:
			nobodys = &t
		default:
			nobodys.Count, nobodys.Latest = nobodys.Count+t.Count, append(nobodys.Latest, t.Latest...)
		}
	}
	if nobodys != nil {
		found = append(found, c.trouble(TroubleFork, *nobodys))
	}
	return found
}

// slot returns the two records by which the fold found out that a device forked, the one that counts first. While
// they are deferred it returns those of the lowest slot.
func (c *Coop) forkPair(device record.Key) (first, second record.ID) {
	d := c.layer.People.Slots(device)
	if !d.Forked {
		a, b := c.h.FirstFork(device)
		return c.h.ID(a), c.h.ID(b)
	}
	return c.h.ID(c.h.Back(c.find(d.Last), d.LastSeq-c.h.At(c.find(d.Second)).Seq)), d.Second
}

// forkedTellers returns a trouble if more tellers forked than the minutes bear.
func (c *Coop) forkedTellers() []Trouble {
	tellers := c.minuted.People.Tellers
	forked := slices.DeleteFunc(slices.Clone(tellers), func(device record.Key) bool { return !c.forked(device) })
	if len(forked) <= (len(tellers)-1)/3 {
		return nil
	}
	var evidence []record.ID
	for _, device := range forked[:min(len(forked), MaxEvidence/2)] {
		first, second := c.forkPair(device)
		evidence = append(evidence, first, second)
	}
	return []Trouble{{ID: evidence[0], Kind: TroubleTellers, Device: forked[0], Person: c.person(c.layer, evidence[0]),
		Evidence: evidence, Tellers: forked, Costs: true}}
}

// admittedBy returns admissions that used the invite of another one.
func (c *Coop) admittedBy(id record.ID) (others []record.ID) {
	a, _ := member.ParseAdmission(c.load(c.find(id)))
	for _, m := range c.layer.People.Members.All() {
		if m.Invite == a.Card.Invite && len(others) < MaxEvidence-1 {
			others = append(others, m.Admitted)
		}
	}
	return others
}
