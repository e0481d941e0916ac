package decideapi

import (
	"slices"

	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/ui/api"
)

// ClassResult counts the ballots of those voters who are in one class today. It decides nothing.
type ClassResult struct {
	Class   string        `json:"class"`
	Voters  int           `json:"voters"`
	Cast    int           `json:"cast"`
	Options []OptionTotal `json:"options"` // as in the result, with only their names, labels and votes
}

// resultsByClass splits the result of p by class. It returns nil unless signed ballots decide it among several classes.
func resultsByClass(pr *api.Presenter, p proposal.Proposal, result Result) (all []ClassResult) {
	people, poll := pr.State.People, pr.State.Proposals.PollOf(p.ID)
	if _, delegated := proposal.DelegationOf(p.Effects); people.Classes.Len() < 2 || delegated {
		return nil
	}
	voters, votes := map[string]int{}, map[string][]tally.Vote{}
	for _, id := range p.Voters {
		voters[people.ClassOf(id).Name]++
	}
	whole := pr.State.Proposals.Recount(people, p).First
	for _, vote := range whole.Votes {
		if !people.Members.Has(vote.Voter) { // a paper or a raised hand
			return nil
		}
		class := people.ClassOf(vote.Voter).Name
		votes[class] = append(votes[class], vote)
	}
	if len(voters) < 2 || len(votes) == 0 {
		return nil
	}
	for _, c := range pr.Classes() {
		if voters[c.Name] > 0 {
			count := whole.Contest.Count(votes[c.Name])
			all = append(all, ClassResult{c.Name, voters[c.Name], count.Cast, classTotals(poll, result, count.Totals)})
		}
	}
	return all
}

// classTotals labels the totals of a count like the options of result.
func classTotals(poll proposal.Poll, result Result, totals []int64) (all []OptionTotal) {
	for _, o := range result.Options {
		i := o.Number - 1
		if len(poll.Choices) == 0 {
			i = slices.IndexFunc(poll.Type.Answers(), func(a tally.Answer) bool { return a.Name == o.Name })
		}
		if i >= 0 && i < len(totals) {
			all = append(all, OptionTotal{Name: o.Name, Label: o.Label, Number: o.Number, Votes: int(totals[i])})
		}
	}
	return api.NonNil(all)
}
