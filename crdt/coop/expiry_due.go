package coop

import (
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
)

// maxDueErasures is about how many records one call of [Coop.DueErasures] returns. Writing them changes the state,
// which causes the next call.
const maxDueErasures = 16

// DueErasures returns the records by which a device erases applications and profiles whose purpose has ended. They
// wait for no deadline, only for the departure or the refusal to be committed. The exception is [departureWait].
//
// Under rules without [member.ExpiringData] only the author can do that, so it returns what is left to them: a
// guest's device erases its own application after a refusal.
func (c *Coop) DueErasures(device record.Key) (due []Automatic) {
	if !c.mayWriteDue(device) {
		return nil
	}
	c.findDue(func() {
		switch people := c.People(); {
		case !people.Has(member.ExpiringData):
			due = c.dueOwnErasures(device)
		case slices.Contains(people.Tellers, device):
			due = c.dueExpiries(device)
		}
		due = append(due, c.dueUnusedDetails(device)...)
		due = append(due, c.dueRejectedTexts(device)...)
	})
	return due
}

// unstatedExpiries iterates over the statements that a teller has yet to make, with the people whom they are about. It
// has either the documents to which [departureWait] applies, or the others.
func (c *Coop) unstatedExpiries(device record.Key, waiting bool) iter.Seq2[member.Member, ExpireBody] {
	return func(yield func(member.Member, ExpireBody) bool) {
		formerIDs := map[record.ID][]record.ID{}
		for id, now := range c.committed.People.Persons.All() {
			if id != now {
				formerIDs[now] = append(formerIDs[now], id)
			}
		}
		for _, m := range c.committed.People.Members.All() {
			skip := func(doc record.ID) bool {
				_, stated := c.layer.statedWith(doc, device)
				return stated != nil || c.waitsAfterDeparture(m, doc) != waiting
			}
			for _, b := range c.expiredOf(m, formerIDs[m.ID], skip) {
				if !yield(m, b) {
					return
				}
			}
		}
	}
}

func (c *Coop) dueExpiries(device record.Key) (due []Automatic) {
	for _, b := range c.unstatedExpiries(device, false) {
		due = append(due, Automatic{KindExpire, record.MarshalFields(b)})
		if len(due) >= maxDueErasures {
			break
		}
	}
	return due
}

func (c *Coop) dueOwnErasures(device record.Key) (due []Automatic) {
	m, err := c.committed.People.Author(device)
	if err != nil {
		return nil
	}
	ofOtherDevice := func(doc record.ID) bool { return c.h.At(c.find(doc)).Device != device }
	for _, b := range c.expiredOf(m, nil, ofOtherDevice) {
		for _, doc := range b.Docs {
			due = append(due, Automatic{KindErase, record.Marshal(EraseBody{Doc: doc})})
		}
	}
	return due
}

// expiredOf returns statements about those of a person's documents that have expired in both the committed and the
// provisional state, except the ones to skip. A member who was linked to a guest wrote some under a former ID.
func (c *Coop) expiredOf(m member.Member, formerIDs []record.ID, skip func(doc record.ID) bool) (all []ExpireBody) {
	add := func(schema string, b ExpireBody) bool {
		for _, id := range append(formerIDs, m.ID) {
			for _, doc := range c.personalDocuments(schema, id) {
				if len(b.Docs) < maxExpired && !c.layer.Erasures.Has(doc) && !skip(doc) &&
					c.committed.checkExpired(c.h, b, doc) == nil && c.layer.checkExpired(c.h, b, doc) == nil {
					b.Docs = append(b.Docs, doc)
				}
			}
		}
		if b.Docs != nil {
			all = append(all, b)
		}
		return b.Docs != nil
	}
	switch {
	case m.Gone():
		add(member.ApplicationSchemaName, ExpireBody{Person: m.ID})
		if !c.committed.KeepsProfile(m) { // spares a scan of their messages
			add(member.ProfileSchemaName, ExpireBody{Person: m.ID, Profile: true})
		}
	case m.Status == member.StatusAssociate && c.hasApplied(m.ID):
		for _, refusal := range c.refusalsOf(m.ID) {
			if add(member.ApplicationSchemaName, ExpireBody{Person: m.ID, Refusal: refusal}) {
				break
			}
		}
	}
	return all
}

func (c *Coop) hasApplied(guest record.ID) bool {
	return len(c.personalDocuments(member.ApplicationSchemaName, guest)) > 0
}

// personalDocuments returns the applications or the profiles under one of a person's IDs, and the sealed texts that
// expire with them.
func (c *Coop) personalDocuments(schema string, id record.ID) (docs []record.ID) {
	for doc := range c.contents.DocumentsAbout(schema, id) {
		docs = append(docs, doc.ID)
	}
	if schema == member.ApplicationSchemaName {
		return slices.AppendSeq(docs, c.contents.sealedUnder(sealedAbout+sealed.Application, id))
	}
	if doc, ok := c.committed.DetailsOf(id); ok {
		docs = append(docs, doc)
	}
	for _, purpose := range []string{sealed.Message, sealed.Details} {
		for doc := range c.contents.sealedUnder(sealedBy+purpose, id) {
			if !c.committed.details.whose.Has(doc) && !c.outlastsAuthor(doc) {
				docs = append(docs, doc)
			}
		}
	}
	return docs
}

// refusals caches the rejected proposals to admit guests. No table lists them.
type refusals struct {
	decided int       // the number of decided proposals in the committed state that it describes
	branch  record.ID // the branch of that state
	byGuest map[record.ID][]record.ID
}

// refusalsOf returns the proposals to make a guest a member that the committed log has rejected. It returns none
// while another is open, because its voters need the application.
func (c *Coop) refusalsOf(guest record.ID) []record.ID {
	all := c.committed.Proposals
	decided, r := all.Proposals.Len()-all.Undecided.Len(), &c.refusals
	if r.decided != decided || r.branch != c.branch.id() {
		*r = refusals{decided, c.branch.id(), map[record.ID][]record.ID{}}
		for id, p := range all.Proposals.All() {
			if p.Status == proposal.StatusRejected {
				for _, candidate := range proposal.Admitted(p.Effects) {
					r.byGuest[candidate] = append(r.byGuest[candidate], id)
				}
			}
		}
	}
	admits := func(p proposal.Proposal) bool { return slices.Contains(proposal.Admitted(p.Effects), guest) }
	if r.byGuest[guest] == nil || slices.ContainsFunc(c.OpenProposals(), admits) {
		return nil
	}
	return r.byGuest[guest]
}
