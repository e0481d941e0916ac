package fund

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Approvers says who may answer claims in one state of the membership. They are the treasurers who are
// [member.State.TwoSigners] with the claimant, other than the payee. If those are fewer than the bylaws require, they
// are all such members in good standing.
type Approvers struct {
	people           *member.State
	funds            *State
	required         int
	treasurers, full []record.ID // sorted
}

// Approvers returns the current approvers. It visits every person, so call it once per operation.
func (e Env) Approvers() Approvers {
	a := Approvers{people: e.People, funds: e.Funds, required: int(e.People.Bylaws.Number(member.ExpenseVotes))}
	for id, m := range e.People.Members.All() {
		if e.People.InGoodStanding(m) {
			a.full = append(a.full, id)
			if m.Holds(member.Treasurer) {
				a.treasurers = append(a.treasurers, id)
			}
		}
	}
	return a
}

func contains(sorted []record.ID, id record.ID) bool {
	_, found := slices.BinarySearchFunc(sorted, id, record.ID.Compare)
	return found
}

// excluded reports whether a person is too close to a claim to answer it. In a co-op where everyone is, that leaves
// only the claimant and the payee.
func (a Approvers) excluded(c Claim, who record.ID) bool {
	second := func(id record.ID) bool { return id != c.Payee && a.people.TwoSigners(c.By, id, c.Payee) }
	return who == c.By || who == c.Payee || (!second(who) && slices.ContainsFunc(a.full, second))
}

// countOthers returns how many of the people are not excluded from answering a claim.
func (a Approvers) countOthers(people []record.ID, c Claim) (n int) {
	for _, id := range people {
		if !a.excluded(c, id) {
			n++
		}
	}
	return n
}

// TreasurersOnly reports whether there are enough treasurers to approve a claim.
func (a Approvers) TreasurersOnly(c Claim) bool { return a.countOthers(a.treasurers, c) >= a.required }

// pool returns the people who may answer a claim unless it is their own.
func (a Approvers) pool(c Claim) []record.ID {
	if a.TreasurersOnly(c) {
		return a.treasurers
	}
	return a.full
}

// Check returns an error unless a person may answer a claim.
func (a Approvers) Check(c Claim, who record.ID) error {
	switch {
	case who == c.By || who == c.Payee:
		return reason.New("expense/own")
	case a.excluded(c, who):
		return reason.New("helper/not-independent", c.Payee)
	case contains(a.pool(c), who):
		return nil
	case a.TreasurersOnly(c):
		return reason.New("expense/not-treasurer")
	}
	return reason.New("expense/not-member")
}

// Tally holds the answers to a claim from people who may answer it now.
type Tally struct {
	Yes, No  []record.ID // sorted
	Eligible int         // how many people may answer
	Needed   int         // how many approvals the claim needs; at least 1
}

// Approved reports whether the claim has enough approvals and no refusal.
func (t Tally) Approved() bool { return len(t.Yes) >= t.Needed && len(t.No) == 0 }

// Tally counts the answers to a claim.
func (a Approvers) Tally(c Claim) Tally {
	t := Tally{Eligible: a.countOthers(a.pool(c), c)}
	t.Needed = max(1, min(a.required, t.Eligible))
	for who, answer := range a.funds.AnswersTo(c.ID) {
		switch {
		case a.Check(c, who) != nil:
		case answer.Yes:
			t.Yes = append(t.Yes, who)
		default:
			t.No = append(t.No, who)
		}
	}
	return t
}
