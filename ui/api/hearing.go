package api

import (
	"slices"

	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// Hearing holds the response of a person to the proposal to suspend or expel them, or to take their vote.
type Hearing struct {
	Who      Who       `json:"who"`
	Mine     bool      `json:"mine"`     // whether that is the user
	Comments []Comment `json:"comments"` // their comments on the proposal, earliest first

	Changed    bool     `json:"changed,omitempty"`     // whether the response differs from that at the decision
	AtDecision []string `json:"at_decision,omitempty"` // if so, its texts at the decision
	// whether part of the response is hidden, or something from the time of the hearing was erased after the decision
	Incomplete bool `json:"incomplete,omitempty"`

	Waits      bool      `json:"waits,omitempty"`       // whether it is open, and cannot pass before its deadline
	Interim    *Decision `json:"interim,omitempty"`     // the decision that suspended them during this hearing
	MayInterim bool      `json:"may_interim,omitempty"` // whether the user can propose such a suspension
}

// describeHearing picks the response of the person whom p accuses from its comments. It is nil for other proposals.
func describeHearing(v *View, p proposal.Proposal, comments []Comment) *Hearing {
	accused, ok := p.Accused()
	if !ok {
		return nil
	}
	people, open := v.State.People, p.Status == proposal.StatusOpen
	interim, _ := people.Interims.Get(p.ID)
	out := &Hearing{Who: v.who(accused), Mine: accused == v.Me.ID, Comments: []Comment{}, Interim: v.decision(interim)}
	out.Waits = open && (proposal.Patience(p.Effects) > 0 || v.State.Proposals.PollOf(p.ID).Procedure.FullTerm)
	out.MayInterim = out.Waits && p.Expels(accused) && out.Interim == nil && !people.Suspensions.Has(accused) &&
		slices.Contains(p.Voters, v.Me.ID)
	for _, c := range comments {
		if c.Author.ID == accused && c.Text != "" {
			out.Comments = append(out.Comments, c)
		} else if c.Author.ID == accused && c.Hidden != nil {
			out.Incomplete = true
		}
	}
	if !open {
		out.compareWithDecision(v, p)
	}
	return out
}

func (out *Hearing) compareWithDecision(v *View, p proposal.Proposal) {
	then, erased := v.ResponseAtDecision(p)
	then = slices.DeleteFunc(then, func(c listing.Comment) bool { return v.isHidden(c.ID, c.Owner) })
	slices.SortFunc(then, func(a, b listing.Comment) int {
		first, _ := v.Coop.History().Find(a.ID)
		second, _ := v.Coop.History().Find(b.ID)
		return v.causalOrder(first, second)
	})
	out.Incomplete = out.Incomplete || erased
	out.Changed = !slices.EqualFunc(then, out.Comments, func(before listing.Comment, shown Comment) bool {
		now, _ := v.State.Comments.Get(shown.ID)
		return before.Text == now.Text
	})
	for i := 0; out.Changed && i < min(len(then), maxCommentsPerAuthor); i++ {
		out.AtDecision = append(out.AtDecision, desk.ShowMentions(v.State, then[i].Text, v.labels.Name))
	}
}
