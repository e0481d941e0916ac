package coop

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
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

// returnWait is how long tellers keep the private details of a member without a device who has left. Officers record
// that departure, and may have to undo it. No rule depends on it.
const returnWait = 30 * 24 * time.Hour

// detailsAwaitReturn reports whether m has private details to which [returnWait] applies.
func (c *Coop) detailsAwaitReturn(m member.Member) bool {
	return m.Status == member.StatusLeft && m.WithoutDevice() && c.committed.details.current.Has(m.ID) &&
		!c.committed.expiries.forgotten.Has(m.ID)
}

// due erases the private details for which [returnWait] is over.
func (expiryRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	for person := range c.committed.details.current.All() {
		m, _ := c.committed.People.Members.Get(person)
		if !c.detailsAwaitReturn(m) {
			continue
		}
		for _, b := range c.expiredOf(m, nil, c.statedBy(device)) {
			since, held := c.cachedHeldSince(device, c.committed.lastStatusChange(person))
			switch end := since.Add(returnWait); {
			case !held:
			case now.Before(end):
				next = earliest(next, end)
			case len(due) < maxDueErasures:
				due = append(due, Automatic{KindExpire, record.MarshalFields(b)})
			}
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
