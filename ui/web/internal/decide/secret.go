package decide

import (
	"cmp"
	"slices"

	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

const (
	secrecyPath = "/secret-ballots"

	// secretBallotPath is the page of a secret poll's ballot. [kit.Request.digest] and sent.js keep no marks that are
	// posted there. The query parameter "for" has the ID of a proxy's grantor.
	secretBallotPath = "/decisions/{id}/secret-ballot"
)

func showSecrecy(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d, err := decideapi.TrusteesRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "secret-ballots", Title: "Secret ballots", Live: "trustees", Data: d}, err
}

// secretBallotPage is the form for one voter's secret ballot.
type secretBallotPage struct {
	decisionPage
	Ballot decideapi.SecretBallot
}

func showSecretBallot(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	p, err := decideapi.ProposalRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if err != nil {
		return kit.Page{}, err
	}
	d, voter := secretBallotPage{decisionPage: decisionPage{Proposal: p}}, r.Query("for")
	if p.Secret != nil {
		wanted := func(b decideapi.SecretBallot) bool { return b.Voter.ID.String() == cmp.Or(voter, pr.Me.ID.String()) }
		if i := slices.IndexFunc(p.Secret.Ballots, wanted); i >= 0 {
			d.Ballot = p.Secret.Ballots[i]
		}
	}
	if !d.Ballot.MayCast && r.Err == nil {
		return kit.Page{Redirect: "/decisions/" + p.ID.String()}, nil
	}
	return kit.Page{Template: "secret-ballot", Title: "{0}", TitleArg: p.DisplayTitle, Style: "polls", Data: d}, nil
}

func castSecretBallot(r *kit.Request) (string, error) {
	id := r.PathValue("id")
	choices, err := ballotChoices(r)
	if err != nil {
		return "", err
	}
	var cmd command.Command = decide.CastBallot{Proposal: id, Choices: choices}
	if grantor := r.Query("for"); grantor != "" {
		cmd = decide.VoteByProxy{Proposal: id, Grantor: grantor, Choices: choices}
	}
	_, err = r.Do(cmd)
	return "/decisions/" + id + "#tally", err
}

// MayBeSecret reports whether the purpose's form offers a secret ballot. A secret election is one by approval.
func (p pollPurpose) MayBeSecret() bool { return cmp.Or(p.pollType(), tally.TypeApprove).MayBeSecret() }
