package web

import (
	"cmp"
	"slices"

	"coop/crdt/tally"
	"coop/node/wish"
	"coop/ui/api"
)

const (
	secrecyPath = "/secret-ballots"

	// secretBallotPath is the page of a secret poll's ballot. [visit.digest] and sent.js keep no marks that are
	// posted there. The query parameter "for" has the ID of a proxy's grantor.
	secretBallotPath = "/decisions/{id}/secret-ballot"
)

func showSecrecy(v *api.View, _ *visit) (pageResult, error) {
	d, err := api.TrusteesR.Answer(v, api.Nothing{})
	return pageResult{file: "secret-ballots", title: "Secret ballots", live: "trustees", data: d}, err
}

// secretBallotPage is the form for one voter's secret ballot.
type secretBallotPage struct {
	decisionPage
	Ballot api.SecretBallot
}

func showSecretBallot(v *api.View, r *visit) (pageResult, error) {
	p, err := api.ProposalR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return pageResult{}, err
	}
	d, voter := secretBallotPage{decisionPage: decisionPage{Proposal: p}}, r.query("for")
	if p.Secret != nil {
		wanted := func(b api.SecretBallot) bool { return b.Voter.ID.String() == cmp.Or(voter, v.Me.ID.String()) }
		if i := slices.IndexFunc(p.Secret.Ballots, wanted); i >= 0 {
			d.Ballot = p.Secret.Ballots[i]
		}
	}
	if !d.Ballot.MayCast && r.err == nil {
		return pageResult{redirect: "/decisions/" + p.ID.String()}, nil
	}
	return pageResult{file: "secret-ballot", title: "{0}", titleArg: p.DisplayTitle, style: "polls", data: d}, nil
}

func castSecretBallot(v *visit) (string, error) {
	id := v.PathValue("id")
	choices, err := v.ballotChoices()
	if err != nil {
		return "", err
	}
	var w wish.Wish = wish.CastBallot{Proposal: id, Choices: choices}
	if grantor := v.query("for"); grantor != "" {
		w = wish.VoteByProxy{Proposal: id, Grantor: grantor, Choices: choices}
	}
	_, err = v.do(w)
	return "/decisions/" + id + "#tally", err
}

// MayBeSecret reports whether the purpose's form offers a secret ballot. A secret election is one by approval.
func (p pollPurpose) MayBeSecret() bool { return cmp.Or(p.pollType(), tally.TypeApprove).MayBeSecret() }
