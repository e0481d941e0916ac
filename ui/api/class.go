package api

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

type (
	// ClassesResponse lists the classes of member by name.
	ClassesResponse struct {
		Classes []MemberClass `json:"classes"`
	}

	// MemberClass is a class of member.
	MemberClass struct {
		ID       record.ID `json:"id"`
		Name     string    `json:"name"`
		Votes    bool      `json:"votes"`           // whether its members have a vote
		Default  bool      `json:"default"`         // whether it has everyone who was not moved to another class
		Dues     string    `json:"dues,omitempty"`  // per period; absent if the co-op's dues apply
		Limit    string    `json:"limit,omitempty"` // the credit limit; absent if that of the bylaws applies
		Unit     string    `json:"unit,omitempty"`
		Decision *Decision `json:"decision"`

		Members    []Who `json:"members"`
		Guests     []Who `json:"guests,omitempty"`     // guests who were moved to it
		Consenting []Who `json:"consenting,omitempty"` // members who agree to be moved to it, and so to lose their vote

		Mine       bool `json:"mine"`        // whether the user is one of its members
		MayConsent bool `json:"may_consent"` // whether the user can agree to be moved to it
		Consented  bool `json:"consented"`   // whether they have
	}

	// ClassResult counts the ballots of those voters who are in one class today. It decides nothing.
	ClassResult struct {
		Class   string        `json:"class"`
		Voters  int           `json:"voters"`
		Cast    int           `json:"cast"`
		Options []OptionTotal `json:"options"` // as in the result, with only their names, labels and votes
	}
)

func listClasses(pr *Presenter, _ Nothing) (ClassesResponse, error) {
	return ClassesResponse{describeClasses(pr)}, nil
}

func describeClasses(pr *Presenter) []MemberClass {
	people, all := pr.State.People, []MemberClass{}
	members := map[string][]record.ID{}
	guests := map[string][]record.ID{}
	consenting := map[record.ID][]record.ID{}
	for id, m := range people.Members.All() {
		c := people.ClassOf(id)
		if m.Full() {
			members[c.Name] = append(members[c.Name], id)
		} else if m.Status == member.StatusAssociate && !c.Default {
			guests[c.Name] = append(guests[c.Name], id)
		}
	}
	for id, class := range people.ClassConsents.All() {
		consenting[class] = append(consenting[class], id)
	}
	for _, c := range pr.Classes() {
		agreed := consenting[member.NameID(c.Name)]
		out := MemberClass{
			Name: c.Name, Votes: !c.NoVote, Default: c.Default, Unit: c.Unit, Decision: pr.decision(c.Decision),
			Members: pr.whosByName(members[c.Name]), Guests: pr.whosByName(guests[c.Name]),
			ID: member.NameID(c.Name), Consenting: pr.whosByName(agreed),
			Mine: slices.Contains(members[c.Name], pr.Me.ID), Consented: slices.Contains(agreed, pr.Me.ID),
		}
		out.MayConsent = people.LosesVote(pr.Me, c) && !out.Consented
		if c.OwnDues {
			out.Dues = pr.amount(c.Dues, c.Unit)
		}
		if c.OwnLimit {
			out.Limit = pr.amount(c.Limit, c.Unit)
		}
		all = append(all, out)
	}
	return all
}

// resultsByClass splits the result of p by class. It returns nil unless signed ballots decide it among several classes.
func resultsByClass(pr *Presenter, p proposal.Proposal, result Result) (all []ClassResult) {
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
	return nonNil(all)
}
