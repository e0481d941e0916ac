package coop

import (
	"coop/crdt/proposal"
	"coop/crdt/record"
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
