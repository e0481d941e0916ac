package tally

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Explain returns one sentence that says who or what won, and why. The outcome must come from c.Count. The sentence
// describes the poll as if it had closed with these ballots.
func (c Contest) Explain(o Outcome) *reason.Reason {
	switch {
	case !c.Type.Known():
		return reason.Of(unknownType(c.Type))
	case o.Declared:
		return reason.New("count/declared")
	case c.Type.Motion() && o.Blocks >= c.blockLimit():
		return c.explainBlocked(o)
	case !o.Quorate():
		return reason.New("count/no-quorum", o.Turnout.Reached, o.Turnout.Needed)
	case c.Type.Motion():
		return c.explainMotion(o)
	case c.Type == TypeCheck:
		return reason.New("count/check", o.Totals[MarkYes], o.Totals[MarkNo], o.Totals[MarkAbstain])
	case c.Type == TypeOptIn || c.Type == TypeDraw:
		return explainChosen(o)
	}
	return c.explainOptions(o)
}

func (c Contest) explainBlocked(o Outcome) *reason.Reason {
	switch c.Type {
	case TypeConsent:
		return reason.New("count/objected", o.Blocks)
	case TypeGradients:
		return reason.New("count/vetoed", o.Blocks)
	}
	return reason.New("count/blocked", o.Blocks)
}

func (c Contest) explainMotion(o Outcome) *reason.Reason {
	switch {
	case o.Support.Missing() > 0:
		return reason.New("count/too-little-support", o.Support.Reached, o.Support.Needed)
	case c.Type == TypeConsent && o.Blocks == 0:
		return reason.New("count/no-objection")
	case c.Type == TypeConsent:
		return reason.New("count/few-objections", o.Blocks, c.blockLimit())
	case o.Support.Needed > 0:
		return reason.New("count/enough-support", o.Support.Reached, o.Support.Needed)
	case o.Carried:
		return reason.New("count/majority", o.Totals[MarkYes], o.Totals[MarkNo])
	}
	return reason.New("count/no-majority", o.Totals[MarkYes], o.Totals[MarkNo])
}

func explainChosen(o Outcome) *reason.Reason {
	entrants := len(o.Chosen) + len(o.Waiting)
	switch {
	case entrants == 0:
		return reason.New("count/no-entrants")
	case o.NeedsLot:
		return reason.New("count/draw-pending", entrants)
	case len(o.Lots) > 0:
		return reason.New("count/drawn", o.Chosen, entrants)
	case len(o.Waiting) > 0:
		return reason.New("count/first-come", o.Chosen, entrants)
	}
	return reason.New("count/all-entrants", o.Chosen)
}

func (c Contest) explainOptions(o Outcome) *reason.Reason {
	switch {
	case len(o.Winners)+len(o.Tied) == 0 && len(o.Rejected) > 0 && o.Cast > 0:
		return reason.New("count/none-elected", o.None, o.Cast)
	case len(o.Winners)+len(o.Tied) == 0:
		return reason.New("count/no-winner")
	case o.Support.Missing() > 0:
		return reason.New("count/too-few-approvals", o.Support.Reached, o.Support.Needed)
	case o.NeedsLot:
		return reason.New("count/lot-pending", c.names(o.Tied))
	case len(o.Tied) > 0 && c.Clauses.Tie == TieAgain:
		return reason.New("count/run-off", c.names(o.Tied))
	case len(o.Tied) > 0:
		return reason.New("count/tied", c.names(o.Tied))
	case c.Type == TypeElect:
		return c.explainElection(o)
	case len(o.Lots) > 0:
		var tied []int
		for _, t := range o.Lots[0].Tickets {
			tied = append(tied, t.Option)
		}
		slices.Sort(tied)
		return reason.New("count/won-by-lot", c.names(o.Winners), c.names(tied))
	case len(o.Winners) > 1:
		return c.explainWinners(o)
	}
	return c.explainWinner(o)
}

func (c Contest) explainWinners(o Outcome) *reason.Reason {
	names := c.names(o.Winners)
	switch c.Type {
	case TypeApprove:
		return reason.New("count/most-approvals-several", names)
	case TypeRank:
		return reason.New("count/ranked-several", names)
	case TypeTime:
		return reason.New("count/best-times", names)
	}
	return reason.New("count/most-points-several", names)
}

func (c Contest) explainWinner(o Outcome) *reason.Reason {
	winner, name := o.Winners[0], c.names(o.Winners)
	rivals := slices.Concat(o.Ranking[1:]...)
	switch c.Type {
	case TypeApprove:
		return reason.New("count/most-approvals", name, o.Totals[winner], o.Cast)
	case TypeRank:
		if slices.ContainsFunc(rivals, func(r int) bool { return o.Pairwise[winner][r] <= o.Pairwise[r][winner] }) {
			return reason.New("count/strongest-paths", name)
		}
		return reason.New("count/beats-all", name)
	case TypeTime:
		switch {
		case len(rivals) == 0 || o.Totals[rivals[0]] < o.Totals[winner]:
			return reason.New("count/best-time", name, o.Totals[winner], o.Cast)
		case o.IfNeedBe[rivals[0]] > o.IfNeedBe[winner]:
			return reason.New("count/best-time-yes", name, o.Totals[winner], o.Cast)
		}
		return reason.New("count/best-time-earliest", name, o.Totals[winner], o.Cast)
	}
	return reason.New("count/most-points", name, o.Totals[winner])
}

func (c Contest) explainElection(o Outcome) *reason.Reason {
	last, quota := o.Stages[len(o.Stages)-1], int64(o.Quota/OneVote)
	var reached, remained []int
	for _, w := range o.Winners {
		if last.Votes[w] >= o.Quota {
			reached = append(reached, w)
		} else {
			remained = append(remained, w)
		}
	}
	var sentence *reason.Reason
	switch {
	case len(c.standing()) <= c.seats():
		sentence = reason.New("count/unopposed", c.names(o.Winners))
	case len(remained) == 0:
		sentence = reason.New("count/reached-quota", c.names(reached), quota)
	case len(reached) == 0:
		sentence = reason.New("count/remained", c.names(remained))
	default:
		sentence = reason.New("count/quota-and-remained", c.names(reached), quota, c.names(remained))
	}
	if len(o.Lots) > 0 {
		return reason.New("count/with-lots", sentence, len(o.Lots))
	}
	return sentence
}

// names returns a list argument for a reason that names the options: by their text, or else by person or time.
func (c Contest) names(options []int) any {
	var (
		texts  []string
		people []record.ID
		mixed  []*reason.Reason
	)
	for _, i := range options {
		var name any
		switch option := c.Options[i]; {
		case option.Name != "":
			name, texts = option.Name, append(texts, option.Name)
		case option.Person != record.ID{}:
			name, people = option.Person, append(people, option.Person)
		default:
			name = time.UnixMilli(option.From)
		}
		mixed = append(mixed, reason.New("count/option", name))
	}
	switch len(options) {
	case len(texts):
		return texts
	case len(people):
		return people
	}
	return mixed
}
