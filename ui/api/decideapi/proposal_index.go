package decideapi

import (
	"iter"
	"slices"

	"coop/crdt/rules/proposal"
	"coop/node/view"
	"coop/ui/api"
)

// proposalsWithStatus returns the proposals with a status, or all for "", ranked by the time that their authors state.
// The result must not be modified.
func proposalsWithStatus(pr *api.Presenter, status proposal.Status) []api.RankedID {
	if status == proposal.StatusOpen { // the state has an index of these
		open := api.ConvertAll(pr.OpenProposals(), func(p *proposal.Proposal) api.RankedID {
			return api.RankedID{Rank: p.Opened, ID: p.ID}
		})
		slices.SortFunc(open, api.RankedID.Compare)
		return open
	}
	all := pr.State.Proposals.Proposals
	return view.Derive(pr.View, "proposals by status", all.Identity(), func() map[proposal.Status][]api.RankedID {
		lists := map[proposal.Status][]api.RankedID{}
		for id, p := range all.All() {
			row := api.RankedID{Rank: p.Opened, ID: id}
			lists[""], lists[p.Status] = append(lists[""], row), append(lists[p.Status], row)
		}
		for _, list := range lists {
			slices.SortFunc(list, api.RankedID.Compare)
		}
		return lists
	})[status]
}

// LatestDecisions returns the passed and rejected proposals, the most recently decided first. Their effects are as with
// [ProposalsRequest.Brief].
func LatestDecisions(pr *api.Presenter) iter.Seq[Proposal] {
	all, history := pr.State.Proposals.Proposals, pr.Coop.History()
	rows := slices.Clone(view.Derive(pr.View, "proposals by decision", all.Identity(), func() (rows []api.RankedID) {
		for id, p := range all.All() {
			ref, held := history.Find(p.Decided)
			if held && (p.Status == proposal.StatusPassed || p.Status == proposal.StatusRejected) {
				rows = append(rows, api.RankedID{Rank: history.At(ref).Time, ID: id})
			}
		}
		return rows
	}))
	for i := range rows {
		rows[i].Rank = pr.SortableTime(rows[i].Rank)
	}
	slices.SortFunc(rows, api.RankedID.Compare)
	return func(yield func(Proposal) bool) {
		for _, row := range rows {
			p, _ := all.Get(row.ID)
			if !view.PartOfFounding(pr.State, p) && !yield(describeProposal(pr, p, briefEffect)) {
				return
			}
		}
	}
}
