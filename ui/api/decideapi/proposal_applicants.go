package decideapi

import (
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
	"coop/ui/api"
)

// Applicant is someone whom a proposal would admit, or has chosen.
type Applicant struct {
	Who api.Who `json:"who"`
	// while the vote is open, the verification code of the request that it would admit
	Words  string           `json:"words,omitempty"`
	Doubts []*api.Localized `json:"doubts,omitempty"` // whom they could be mistaken for, or who they used to be
	Waits  *api.Localized   `json:"waits,omitempty"`  // once it has passed, why they are not a member yet
}

// describeApplicants returns [Effect.Applicants] for an effect of p. Each verification code takes about 10 ms.
func describeApplicants(pr *api.Presenter, p proposal.Proposal, e proposal.Effect) (all []Applicant) {
	people := pr.State.People
	for _, id := range proposal.Admitted([]proposal.Effect{e}) {
		carried, applies := people.Applicant(id)
		m, _ := people.Members.Get(id)
		decision, _ := people.Chosen.Get(id)
		out := Applicant{Who: pr.Who(id)}
		switch {
		case p.Status == proposal.StatusOpen && applies:
			out.Words = view.WordsOf(carried.Request.Encode())
			out.Doubts = api.AppendEach(nil, view.JoinWarnings(pr.State, carried.Request), pr.Localize)
		case decision != p.ID || p.Status != proposal.StatusPassed:
			continue
		case m.Status != member.StatusAssociate:
			out.Waits = pr.Localize(reason.New("chosen/not-joined", id))
		case people.MustAgree(id):
			out.Waits = pr.Localize(reason.New("chosen/must-agree", id))
		}
		all = append(all, out)
	}
	return all
}
