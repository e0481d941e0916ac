package proposal

import (
	"slices"

	"coop/crdt/reason"
)

// CastingVote returns the chair's vote that decides the item if it is tied: "yes", "no" or "". One that scrutineers
// declared has no part in a vote that is repeated in the app.
func (poll Poll) CastingVote() string {
	if poll.Declared.Room.Declared && poll.Procedure.InRoom {
		return poll.Declared.Room.Casting
	}
	return poll.Declared.Casting
}

func (poll Poll) checkCasting(vote string) error {
	switch {
	case vote != "" && !poll.Declared.ChairCasts:
		return reason.New("room/no-casting")
	case vote != "" && vote != "yes" && vote != "no":
		return reason.New("room/casting-form")
	}
	return nil
}

// checkBoardCasting checks the casting vote in a conclusion. Only a chair who has a vote on the item has one.
func (a *roomAct) checkBoardCasting(vote string) error {
	if vote != "" && (!a.poll.BoardItem(a.p) || a.poll.Procedure.Secret || !contains(a.p.Voters, a.meeting.Chair)) {
		return reason.New("room/casting-board")
	}
	return a.poll.checkCasting(vote)
}

// requireMajority keeps the winners who have more than half of the votes cast. All others who were heard count as
// tied for the remaining seats, so that a run-off decides. It changes nothing unless they outnumber those seats.
func (c *Counting) requireMajority(heard []int) (changed bool) {
	short := func(option int) bool { return 2*c.Totals[option] <= int64(c.Cast) }
	if !decisive(c.Outcome) || !slices.ContainsFunc(slices.Concat(c.Winners, c.Tied), short) {
		return false
	}
	winners := slices.DeleteFunc(slices.Clone(c.Winners), short)
	others := slices.DeleteFunc(slices.Sorted(slices.Values(heard)), func(option int) bool {
		return c.Contest.Options[option].Withdrawn || slices.Contains(winners, option)
	})
	if len(winners)+len(others) <= max(1, c.Contest.Seats) {
		return false
	}
	c.Winners = winners
	c.Tied = others
	c.Rejected = nil
	c.Carried = false
	return true
}
