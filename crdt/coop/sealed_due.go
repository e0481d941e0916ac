package coop

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
)

// dueUnusedDetails returns the acts with which an admin's device erases details that were imported for people whom the
// members then did not admit.
func (c *Coop) dueUnusedDetails(device record.Key) (due []Automatic) {
	if me, _ := c.layer.People.Author(device); !me.Holds(member.Sponsor) || me.Status != member.StatusMember {
		return nil
	}
	var unknown []record.ID
	for person, doc := range c.committed.details.current.All() {
		if now, _ := c.layer.details.current.Get(person); now == doc && !c.layer.People.Members.Has(person) {
			unknown = append(unknown, person)
		}
	}
	if len(unknown) == 0 || c.committed.mayAdmitWithoutDevice() || c.layer.mayAdmitWithoutDevice() {
		return nil
	}
	for _, person := range unknown[:min(len(unknown), maxDueErasures)] {
		due = append(due, Automatic{KindDetails, record.MarshalFields(DetailsBody{Person: person})})
	}
	return due
}

// mayAdmitWithoutDevice reports whether an undecided proposal would admit members without a device.
func (a *Acts) mayAdmitWithoutDevice() bool {
	for id := range a.Proposals.Undecided.All() {
		p, _ := a.Proposals.Proposals.Get(id)
		for _, e := range p.Effects {
			if e.Kind == proposal.EffectDeviceless {
				return true
			}
		}
	}
	return false
}

// departureWait is how long tellers keep some texts of someone who has left; see [Coop.waitsAfterDeparture]. No rule
// depends on it.
const departureWait = 30 * 24 * time.Hour

// waitsAfterDeparture reports whether [departureWait] applies to a document of m. Their messages may be unread. If they
// had no device, officers recorded the departure and may have to undo it, so their details wait too.
func (c *Coop) waitsAfterDeparture(m member.Member, doc record.ID) bool {
	if !m.Gone() || c.committed.expiries.forgotten.Has(m.ID) {
		return false
	}
	t, _ := c.contents.Sealed.Get(doc)
	mayReturn := m.Status == member.StatusLeft && m.WithoutDevice() && c.committed.details.current.Has(m.ID)
	return mayReturn || t.Header.Purpose == sealed.Message
}

// due erases the documents for which [departureWait] is over.
func (expiryRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	for m, b := range c.unstatedExpiries(device, true) {
		since, held := c.cachedHeldSince(device, c.committed.lastStatusChange(m.ID))
		switch end := since.Add(departureWait); {
		case !held:
		case now.Before(end):
			next = earliest(next, end)
		case len(due) < maxDueErasures:
			due = append(due, Automatic{KindExpire, record.MarshalFields(b)})
		}
	}
	return due, next
}

// lastStatusChange returns the act of a person's latest row in the register.
func (a *Acts) lastStatusChange(person record.ID) (act record.ID) {
	for _, change := range a.People.Register.All() {
		if change.Member == person {
			act = change.Act
		}
	}
	return act
}
