package api

import (
	"iter"
	"slices"

	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// proposalsWithStatus returns the proposals with a status, or all for "", ranked by the time that their authors state.
// The result must not be modified.
func proposalsWithStatus(pr *Presenter, status proposal.Status) []rankedID {
	if status == proposal.StatusOpen { // the state has an index of these
		open := convertAll(pr.OpenProposals(), func(p *proposal.Proposal) rankedID { return rankedID{p.Opened, p.ID} })
		slices.SortFunc(open, rankedID.compare)
		return open
	}
	all := pr.State.Proposals.Proposals
	return view.Derive(pr.View, "proposals by status", all.Identity(), func() map[proposal.Status][]rankedID {
		lists := map[proposal.Status][]rankedID{}
		for id, p := range all.All() {
			row := rankedID{p.Opened, id}
			lists[""], lists[p.Status] = append(lists[""], row), append(lists[p.Status], row)
		}
		for _, list := range lists {
			slices.SortFunc(list, rankedID.compare)
		}
		return lists
	})[status]
}

// LatestDecisions returns the passed and rejected proposals, the most recently decided first. Their effects are as with
// [ProposalsRequest.Brief].
func (pr *Presenter) LatestDecisions() iter.Seq[Proposal] {
	all, history := pr.State.Proposals.Proposals, pr.Coop.History()
	rows := slices.Clone(view.Derive(pr.View, "proposals by decision", all.Identity(), func() (rows []rankedID) {
		for id, p := range all.All() {
			ref, held := history.Find(p.Decided)
			if held && (p.Status == proposal.StatusPassed || p.Status == proposal.StatusRejected) {
				rows = append(rows, rankedID{history.At(ref).Time, id})
			}
		}
		return rows
	}))
	for i := range rows {
		rows[i].rank = pr.sortableTime(rows[i].rank)
	}
	slices.SortFunc(rows, rankedID.compare)
	return func(yield func(Proposal) bool) {
		for _, row := range rows {
			p, _ := all.Get(row.id)
			if !view.PartOfFounding(pr.State, p) && !yield(describeProposal(pr, p, briefEffect)) {
				return
			}
		}
	}
}
