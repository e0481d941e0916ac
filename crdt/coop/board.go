package coop

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// stakes returns the part of the state that says what a board's effects are worth.
func (a *Acts) stakes() proposal.Subjects {
	return proposal.Subjects{People: a.People, Ledger: a.Ledger, Deals: &a.Deals}
}

// Concerned is [proposal.Concerned] in this state.
func (a *Acts) Concerned(effects []proposal.Effect) []record.ID {
	return proposal.Concerned(a.stakes(), effects...)
}

// GrantUnit is [proposal.GrantUnit] in this state.
func (a *Acts) GrantUnit(p proposal.Proposal) string { return proposal.GrantUnit(a.stakes(), p) }

// dueAsOfficer returns the records by which an officer acknowledges that all of a board's directors have voted.
func (c *Coop) dueAsOfficer(device record.Key, _ time.Time) (due []Automatic, next time.Time) {
	people := c.People()
	officer, err := people.Author(device)
	if err != nil || !people.InGoodStanding(officer) {
		return nil, next
	}
	for id := range c.layer.Proposals.Undecided.All() {
		if len(due) < maxDuePollCloses && c.layer.Proposals.AwaitsOfficer(people, id, officer.ID) {
			body := proposal.NoticeBody{Polls: []record.ID{id}}
			due = append(due, Automatic{proposal.KindNotice, record.MarshalFields(body)})
		}
	}
	return due, next
}
