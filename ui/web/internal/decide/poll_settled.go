package decide

import (
	"slices"

	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// includeAddedVotes counts the [coop/node/service/decide.AddedVotes] of p like any others, and asks the user if theirs
// is missing. It reports whether the pages still show p as open.
func includeAddedVotes(pr *api.Presenter, p *decideapi.Proposal) (stillOpen bool) {
	added, missing := decide.AddedVotes(pr.View, p.ID)
	r := &p.Result
	r.Cast, r.Outstanding = r.Cast+len(added), r.Outstanding-len(added)
	for _, vote := range added {
		i := slices.IndexFunc(r.Options, func(o decideapi.OptionTotal) bool { return o.Name == string(vote.Option) })
		r.Options[i].Votes++
		if !pr.State.InLog(vote.ID) {
			r.Options[i].Pending++
		}
	}
	for i, vote := range p.Votes {
		if added[vote.Member.ID].ID == vote.ID {
			p.Votes[i].Late, p.Votes[i].Replaced = false, false
		}
	}
	p.Silent = slices.DeleteFunc(p.Silent, func(w api.Who) bool { _, voted := added[w.ID]; return voted })
	if own, voted := added[pr.Me.ID]; voted {
		p.Mine.Vote, p.Mine.Late = string(own.Option), nil
	} else if slices.Contains(missing, pr.Me.ID) {
		p.Mine.Asked = true
	}
	return len(missing) > 0
}

// settledPolls returns the polls whose result is certain, and to which members can still add their votes.
func settledPolls(pr *api.Presenter) (polls []decideapi.Proposal) {
	for _, row := range decide.SettledPolls(pr.View) {
		p, err := decideapi.ProposalTotals(pr, api.IDRequest{ID: row.ID.String()})
		if err == nil && includeAddedVotes(pr, &p) {
			polls = append(polls, p)
		}
	}
	return polls
}
