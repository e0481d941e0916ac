package kit

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// AloneField is posted by a button that promises to decide at once; see the template "start-vote".
const AloneField = "alone"

// decidesAlone reports whether the user is the only member with a vote.
func decidesAlone(pr *api.Presenter) bool {
	if pr.State == nil {
		return false
	}
	people := pr.State.People
	return slices.Equal(people.Voters(), []record.ID{pr.Me.ID}) && len(people.VotersWithoutDevice()) == 0
}

// DecidesAlone reports whether the user is the only member with a vote.
func (f Frame) DecidesAlone() bool { return f.alone }

// Propose opens a proposal, and leads to its page. If the form promised to decide at once and the user still can, it
// also casts their yes. A proposal that has then passed leads to the page at result instead, unless that is empty.
func (r *Request) Propose(cmd command.Command, result string) (string, error) {
	made, err := r.Do(cmd)
	id := made.ID.String()
	page := "/decisions/" + id
	if err != nil || r.Typed(AloneField) == "" {
		return page, err
	}
	// The proposal is open whatever fails from here on, and its page says what it still needs.
	var alone bool
	_ = r.ReadView(func(pr *api.Presenter) error {
		opened, _ := pr.State.Proposals.Proposals.Get(made.ID)
		alone = slices.Equal(opened.Voters, []record.ID{pr.Me.ID})
		return nil
	})
	if !alone {
		return page, nil
	}
	if _, err := r.Do(decide.Vote{Proposal: id, Option: string(proposal.Yes)}); err != nil {
		return page, nil
	}
	p, err := Call(r, decideapi.ProposalRoute, api.IDRequest{ID: id})
	if err != nil || result == "" || !tookEffect(p) {
		return page, nil
	}
	r.SetConfirmation(r.Say("Decided: {0}", Link(page, p.DisplayTitle)))
	return result, nil
}

// tookEffect reports whether a proposal has passed and all its effects were applied.
func tookEffect(p decideapi.Proposal) bool {
	return p.Status == "passed" &&
		!slices.ContainsFunc(p.Effects, func(e decideapi.Effect) bool { return e.Failed != nil })
}
