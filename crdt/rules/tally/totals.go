package tally

import "slices"

// Question is a row of boxes on a secret ballot, of which a voter ticks Min to Max.
type Question struct{ Boxes, Min, Max int }

// MayBeSecret reports whether a poll of type t can be counted from the totals of its boxes.
func (t Type) MayBeSecret() bool {
	return slices.Contains([]Type{TypeSimple, TypeCheck, TypeApprove, TypeScore, TypeTime}, t)
}

// Questions returns the form of c's secret ballots, or nil unless its type [Type.MayBeSecret].
func (c Contest) Questions() []Question {
	switch n := len(c.Options); c.Type {
	case TypeSimple, TypeCheck:
		return []Question{{len(simpleAnswers), 1, 1}}
	case TypeApprove:
		q := Question{n, 0, n}
		if c.Top > 0 {
			q.Max = min(n, c.Top)
		}
		if c.Opposable {
			q.Boxes++ // for none of them
		}
		return []Question{q}
	case TypeScore:
		return slices.Repeat([]Question{{c.Top + 1, 1, 1}}, n)
	case TypeTime:
		return slices.Repeat([]Question{{TimeYes + 1, 1, 1}}, n)
	}
	return nil
}

// Ticks returns, for each question, 1 for each box that a valid ballot ticks and 0 for the others.
func (c Contest) Ticks(marks []int) (rows [][]int) {
	for _, q := range c.Questions() {
		rows = append(rows, make([]int, q.Boxes))
	}
	if c.Opposable && len(marks) == 0 {
		marks = []int{len(c.Options)}
	}
	for i, mark := range marks {
		if c.Type.Shape() != Numbers {
			i = 0
		}
		rows[i][mark] = 1
	}
	return rows
}

// CountTotals is [Contest.Count] for valid ballots of which only the number and each box's total are known. Totals do
// not show how many approval ballots were blank, so it assumes the fewest. Only a [Bar] reads that number.
func (c Contest) CountTotals(ballots int, totals [][]int) Outcome {
	n := len(c.Options)
	if c.Opposable {
		return c.Count(c.SpreadApprovals(ballots, totals[0][:n], totals[0][n]))
	}
	return c.Count(Spread(ballots, totals))
}

// CountTurnout returns what is known of a count while its ballots are encrypted: the turnout, and totals of zero.
func (c Contest) CountTurnout(ballots int) Outcome {
	o := c.Count(nil)
	o.Rejected = nil
	o.Cast, o.Turnout.Reached, o.Possible = ballots, ballots, c.Type.Motion()
	return o
}

// Spread deals the ticks of each question evenly to a positive number of voters. The resulting ballots are valid if
// any with these totals are.
func Spread(voters int, totals [][]int) (all []Vote) {
	hands, next := make([][]int, voters), 0
	for _, row := range totals {
		for box, n := range row {
			for range n {
				hands[next], next = append(hands[next], box), (next+1)%voters
			}
		}
	}
	for i, marks := range hands {
		if i == 0 || !slices.Equal(marks, hands[i-1]) {
			all = append(all, Vote{Marks: marks})
		}
		all[len(all)-1].Copies++
	}
	return all
}
