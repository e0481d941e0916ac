package coop

import (
	"cmp"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/table"
)

// tallies summarizes the records from which troubles are built. Each record is
// counted when it is applied, so reporting need not scan all problems and votes.
// No rule reads the tallies, but they are part of the state digest before rules version 5.
type tallies = table.Table[troubleKey, tally]

// troubleKey identifies a group of troubles.
type troubleKey struct {
	_    struct{} `cbor:",toarray"`
	Kind TroubleKind
	Of   record.ID // the person, or the device for TroubleFork
}

func (s troubleKey) Compare(o troubleKey) int {
	return cmp.Or(cmp.Compare(s.Kind, o.Kind), s.Of.Compare(o.Of))
}

// tally summarizes the records of one key. It does not depend on the order in
// which they were added.
type tally struct {
	_        struct{} `cbor:",toarray"`
	Count    int
	Costs    bool
	Latest   []record.ID // up to MaxEvidence+1 records, latest first by History.Before
	Evidence []record.ID // the records that conflict with Latest[0]
}

func singleTally(id record.ID, costs bool, evidence ...record.ID) tally {
	return tally{Count: 1, Costs: costs, Latest: []record.ID{id}, Evidence: evidence}
}

// addTally merges more into the tally of a key.
func (c *Coop) addTally(all tallies, of troubleKey, more tally) {
	t, _ := all.Get(of)
	t.Count += more.Count
	t.Costs = t.Costs || more.Costs
	for _, id := range more.Latest {
		at, twice := slices.BinarySearchFunc(t.Latest, id, c.latestFirst)
		if twice {
			t.Count--
		} else if at <= MaxEvidence {
			t.Latest = slices.Concat(t.Latest[:at], []record.ID{id}, t.Latest[at:min(len(t.Latest), MaxEvidence)])
		}
	}
	if t.Latest[0] == more.Latest[0] {
		t.Evidence = more.Evidence
	}
	all.Put(of, t)
}

func (c *Coop) latestFirst(a, b record.ID) int { return c.compare(c.find(b), c.find(a)) }

// person returns who is responsible for a record: the owner of its device or, if
// adding the device failed, the owner of the root key that signed its device grant.
func (c *Coop) person(a *Acts, id record.ID) record.ID {
	n := c.h.At(c.find(id))
	if d, ok := a.People.Devices.Get(n.Device); ok {
		return d.Member
	}
	who, _ := a.People.Persons.Get(n.Owner)
	return who
}

// contentTallies returns one tally of rejected document records per owner, in no
// particular order.
func (c *Coop) contentTallies() (all []tally) {
	if c.shown.void == nil {
		c.shown.void = map[record.ID][]history.Ref{}
		for id := range c.contents.Problems.All() {
			c.noteVoid(c.find(id), true)
		}
	}
	for _, refs := range c.shown.void {
		t := tally{Count: len(refs)}
		for _, ref := range slices.Backward(refs[max(0, len(refs)-MaxEvidence-1):]) {
			t.Latest = append(t.Latest, c.h.ID(ref))
		}
		if t.Count > 0 {
			all = append(all, t)
		}
	}
	return all
}

// noteVoid adds a document record to the index of rejected ones, or removes it.
func (c *Coop) noteVoid(ref history.Ref, void bool) {
	all := c.shown.void
	owner := c.h.At(ref).Owner
	switch at, was := slices.BinarySearchFunc(all[owner], ref, c.compare); {
	case all == nil || was == void:
	case void:
		all[owner] = slices.Insert(all[owner], at, ref)
	default:
		all[owner] = slices.Delete(all[owner], at, at+1)
	}
}

// noteOutcome stores the problem of a record that was just rejected, and tallies
// any trouble that the record shows.
func (c *Coop) noteOutcome(a *Acts, w *waiting, why error) {
	n := c.h.At(w.ref)
	if why != nil {
		a.Problems.Put(n.ID, Problem{Record: n.ID, Kind: n.Kind, Device: n.Device, Reason: reason.Agreed(why)})
	}
	c.diagnose(func() { c.tallyOutcome(a, w, why != nil) })
}

func (c *Coop) tallyOutcome(a *Acts, w *waiting, rejected bool) {
	n := c.h.At(w.ref)
	var kind TroubleKind
	var t tally
	switch {
	case rejected:
		p, _ := a.Problems.Get(n.ID)
		kind, t = c.classifyProblem(a, p, w.record)
	case n.Kind == proposal.KindCast, n.Kind == proposal.KindBallot:
		kind, t = c.classifyVote(a, w.record)
	}
	switch kind {
	case "":
	case TroubleFork:
		c.addTally(a.tallies, troubleKey{Kind: kind, Of: record.ID(n.Device)}, t)
	default:
		c.addTally(a.tallies, troubleKey{Kind: kind, Of: c.person(a, n.ID)}, t)
	}
}

// classifyProblem returns the kind of trouble that a rejected record shows, or ""
// for none. A rejected payment has a cost, because it leaves someone unpaid,
// unless its request or slip was already paid.
func (c *Coop) classifyProblem(a *Acts, p Problem, r *record.Record) (TroubleKind, tally) {
	d := a.People.Slots(p.Device)
	unpaid := p.Kind == ledger.KindTransfer && p.Reason.Code != ledger.PaidBefore
	if (p.Kind == KindOnBehalf || p.Kind == ledger.KindDated) && r != nil {
		act, owner := Unwrap(r)
		alreadyPaid := p.Reason.Code == ledger.PaidBefore || p.Reason.Code == "slip/entered-apart"
		unpaid = a.sendsMoney(act, cmp.Or(owner, d.Member)) && !alreadyPaid
	}
	_, out := a.People.Author(p.Device)
	switch {
	case p.Reason.Code == member.NewerRules: // this program is outdated; the author did nothing wrong
		return "", tally{}
	case d.Second == p.Record: // the fork itself is reported by forks
		return "", tally{}
	case d.Forked:
		return TroubleFork, singleTally(p.Record, true)
	case out != nil && d.Member != record.ID{}:
		return TroubleGone, singleTally(p.Record, unpaid)
	case p.Kind == member.KindAdmit && p.Reason.Code == member.UsedUp:
		return TroubleInvite, singleTally(p.Record, true)
	case (p.Kind == ledger.KindTransfer || p.Kind == ledger.KindDated) && p.Reason.Code == ledger.Short:
		if others := c.concurrentPayments(a, d.Member, r); others != nil {
			return TroubleSpent, singleTally(p.Record, true, others...)
		}
	}
	return TroubleVoid, singleTally(p.Record, unpaid)
}

// hasAncestor reports whether other is in the causal history of id.
func (c *Coop) hasAncestor(id, other record.ID) bool { return c.h.InPast(c.find(other), c.find(id)) }

// concurrentPayments returns payments that may have used up the funds for r: those
// by the same payer, in the same unit, that r's author had not seen. It leaves out
// derived payments, such as levies, which have no record to serve as evidence.
func (c *Coop) concurrentPayments(a *Acts, payer record.ID, r *record.Record) (others []record.ID) {
	for id := range a.Ledger.Spent(ledger.AccountKey{Unit: unitSent(r), Owner: payer}) {
		if _, signed := c.h.Find(id); signed && !c.hasAncestor(r.ID, id) {
			others = append(others, id)
			if len(others) == MaxEvidence-1 {
				break
			}
		}
	}
	return others
}

// classifyVote detects a vote that arrived after a decision of which its author
// could not know, or that contradicts a concurrent vote by the same member. A vote
// cast after the deadline by its author's own clock is not reported, because the
// author was warned.
func (c *Coop) classifyVote(a *Acts, r *record.Record) (TroubleKind, tally) {
	id := proposal.VotedOn(r)
	b, _ := a.Proposals.Ballots.Get(proposal.BallotKey{Proposal: id, Voter: c.person(a, r.ID)})
	v := b.Votes[len(b.Votes)-1]
	earlier := b.Votes[max(0, len(b.Votes)-MaxEvidence) : len(b.Votes)-1]
	if v.Late {
		p, _ := a.Proposals.Proposals.Get(id)
		first := !slices.ContainsFunc(earlier, func(o proposal.Vote) bool { return o.Late })
		if first && v.Time < p.ClosesAt && !c.knewDecided(a, p, v.ID) {
			return TroubleLate, singleTally(v.ID, false)
		}
		return "", tally{}
	}
	for _, o := range slices.Backward(earlier) {
		was, is := a.Proposals.MarkingOf(o), a.Proposals.MarkingOf(v)
		if was.Revision == is.Revision && !slices.Equal(was.Marks, is.Marks) && !c.hasAncestor(v.ID, o.ID) {
			return TroubleVotes, singleTally(o.ID, false, v.ID)
		}
	}
	return "", tally{}
}

// knewDecided reports whether a vote descends from everything that decided its
// proposal: the deciding act and all counted votes.
func (c *Coop) knewDecided(a *Acts, p proposal.Proposal, vote record.ID) bool {
	item, _ := a.Proposals.Items.Get(p.ID) // its conclusion may have ended the vote before any teller did
	knew := c.hasAncestor(vote, cmp.Or(a.Proposals.PollOf(p.ID).Closed, p.Decided, item.Close.Record))
	for k := range a.Proposals.Ballots.From(proposal.BallotKey{Proposal: p.ID}) {
		if !knew || k.Proposal != p.ID {
			break
		}
		v, voted := a.Proposals.Voted(p.ID, k.Voter)
		knew = !voted || c.hasAncestor(vote, v.ID)
	}
	return knew
}
