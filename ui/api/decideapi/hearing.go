package decideapi

import (
	"slices"

	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
)

// Hearing holds the response of a person to the proposal to suspend or expel them, or to take their vote.
type Hearing struct {
	Who      api.Who       `json:"who"`
	Mine     bool          `json:"mine"`     // whether that is the user
	Comments []api.Comment `json:"comments"` // their comments on the proposal, earliest first

	Changed    bool     `json:"changed,omitempty"`     // whether the response differs from that at the decision
	AtDecision []string `json:"at_decision,omitempty"` // if so, its texts at the decision
	// whether part of the response is hidden, or something from the time of the hearing was erased after the decision
	Incomplete bool `json:"incomplete,omitempty"`

	Waits      bool          `json:"waits,omitempty"`       // whether it is open, and cannot pass before its deadline
	Interim    *api.Decision `json:"interim,omitempty"`     // the decision that suspended them during this hearing
	MayInterim bool          `json:"may_interim,omitempty"` // whether the user can propose such a suspension
}

// describeHearing picks the response of the person whom p accuses from its comments. It is nil for other proposals.
func describeHearing(pr *api.Presenter, p proposal.Proposal, comments []api.Comment) *Hearing {
	accused, ok := p.Accused()
	if !ok {
		return nil
	}
	people, open := pr.State.People, p.Status == proposal.StatusOpen
	interim, _ := people.Interims.Get(p.ID)
	out := &Hearing{
		Who: pr.Who(accused), Mine: accused == pr.Me.ID, Comments: []api.Comment{}, Interim: pr.Decision(interim),
	}
	out.Waits = open && (proposal.Patience(p.Effects) > 0 || pr.State.Proposals.PollOf(p.ID).Procedure.FullTerm)
	out.MayInterim = out.Waits && p.Expels(accused) && out.Interim == nil && !people.Suspensions.Has(accused) &&
		slices.Contains(p.Voters, pr.Me.ID)
	for _, c := range comments {
		if c.Author.ID == accused && c.Text != "" {
			out.Comments = append(out.Comments, c)
		} else if c.Author.ID == accused && c.Hidden != nil {
			out.Incomplete = true
		}
	}
	if !open {
		out.compareWithDecision(pr, p)
	}
	return out
}

func (out *Hearing) compareWithDecision(pr *api.Presenter, p proposal.Proposal) {
	then, erased := people.ResponseAtDecision(pr.View, p)
	then = slices.DeleteFunc(then, func(c listing.Comment) bool { return pr.IsHidden(c.ID, c.Owner) })
	slices.SortFunc(then, func(a, b listing.Comment) int {
		first, _ := pr.Coop.History().Find(a.ID)
		second, _ := pr.Coop.History().Find(b.ID)
		return pr.CausalOrder(first, second)
	})
	out.Incomplete = out.Incomplete || erased
	out.Changed = !slices.EqualFunc(then, out.Comments, func(before listing.Comment, shown api.Comment) bool {
		now, _ := pr.State.Comments.Get(shown.ID)
		return before.Text == now.Text
	})
	for i := 0; out.Changed && i < min(len(then), api.MaxCommentsPerAuthor); i++ {
		out.AtDecision = append(out.AtDecision, view.ShowMentions(pr.State, then[i].Text, pr.Names.Name))
	}
}
