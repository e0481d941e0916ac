package allowance

import (
	"slices"

	"coop/crdt/internal/consent"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// KindReview is the kind of record that approves or declines costs. Its body is a [ReviewBody].
const KindReview = "allowance/review"

// ReviewBody names the costs that its author has checked.
type ReviewBody struct {
	Costs   []record.ID `field:"1"`
	Decline bool        `field:"2"`
	Note    string      `field:"3"`

	Shown consent.Shown `field:"4,since=4"`
}

// Reviewers says who may review costs in one state of the membership.
type Reviewers struct {
	people              *member.State
	treasurers, members []record.ID // those in good standing, sorted
}

// ReviewersOf returns the reviewers of a co-op. It visits every person, so call it once per operation.
func ReviewersOf(people *member.State) (r Reviewers) {
	r.people = people
	for id, m := range people.Members.All() {
		if people.InGoodStanding(m) {
			r.members = append(r.members, id)
			if m.Holds(member.Treasurer) {
				r.treasurers = append(r.treasurers, id)
			}
		}
	}
	return r
}

// MayApprove reports whether a person may approve a cost. Those are the treasurers who are [member.State.TwoSigners]
// with its author, other than its payee and [Cost.With] or, if there are none, such members. In a co-op without any,
// everyone but its author may, and only a sole member approves their own. Nobody may approve a cost that was replaced.
func (r Reviewers) MayApprove(c Cost, who record.ID) bool {
	if c.Status == Replaced {
		return false
	}
	has := func(pool []record.ID) bool {
		_, found := slices.BinarySearchFunc(pool, who, record.ID.Compare)
		return found
	}
	neutral := func(id record.ID) bool { return id != c.To && id != c.With && r.people.TwoSigners(c.By, id, c.To) }
	for _, pool := range [][]record.ID{r.treasurers, r.members} {
		if slices.ContainsFunc(pool, neutral) {
			return neutral(who) && has(pool)
		}
	}
	return has(r.members) && (who != c.By || len(r.members) == 1)
}

// MayDecline reports whether a person may decline a cost. It must be waiting. Its author may, to take back
// a mistake, unless it has no payee: the goods of an advance are already gone.
func (r Reviewers) MayDecline(c Cost, who record.ID) bool {
	return c.Status == Waiting && ((who == c.By && c.To != record.ID{}) || r.MayApprove(c, who))
}

// Review applies a [KindReview] record. On error the caller must restore s and l.
func (s *State) Review(people *member.State, l *ledger.State, by member.Member, r *record.Record) error {
	var b ReviewBody
	switch err := people.DecodeBody(r, &b); {
	case err != nil:
		return err
	case len(b.Costs) == 0 || len(b.Costs) > MaxOpen:
		return reason.New("allowance/count", MaxOpen)
	case len(b.Note) > ledger.MaxNoteLen:
		return reason.New("note/too-long", len(b.Note), ledger.MaxNoteLen)
	}
	reviewers := ReviewersOf(people)
	status := Approved
	changed := false
	if b.Decline {
		status = Declined
	}
	for _, id := range b.Costs {
		c, ok := s.Costs.Get(id)
		switch {
		case !ok:
			return reason.New("allowance/none", id.Short())
		case c.Status == status: // two reviewers may work at once
			continue
		case c.Status == Replaced:
			return reason.New("allowance/replaced")
		case b.Decline && c.Status != Waiting:
			return reason.New("allowance/posted")
		case b.Decline && !reviewers.MayDecline(c, by.ID), !b.Decline && !reviewers.MayApprove(c, by.ID):
			return reason.New("allowance/not-reviewer")
		case !b.Decline && c.Status != Spent && c.To != (record.ID{}): // an advance has no payment
			if err := l.PostDerived(people, c.late(r.Time)); err != nil {
				return err
			}
		}
		if !b.Decline {
			people.NoteApproval(c.To, c.By, by.ID)
		}
		c.Status = status
		c.Reviewer = by.ID
		c.Answer = b.Note
		changed = true
		s.put(c)
	}
	if !changed {
		return reason.New("allowance/reviewed")
	}
	return nil
}

// late returns the payment of a cost that was approved after it had waited.
func (c Cost) late(time int64) ledger.Derived {
	return ledger.Derived{
		Cause: c.Cause, Label: c.Label, Party: c.ID, By: c.By, From: c.Fund, To: c.To, Unit: c.Unit, Amount: c.Amount,
		Note: c.Note, Time: time, Overdraw: true,
	}
}

// LatePayment returns the ID that c's own payment has if it was approved after it had waited.
func (c Cost) LatePayment() record.ID { return ledger.DerivedID(c.Cause, c.Label, c.ID) }
