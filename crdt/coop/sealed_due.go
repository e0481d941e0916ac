package coop

import (
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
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
