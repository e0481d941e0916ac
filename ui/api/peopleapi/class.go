package peopleapi

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/ui/api"
)

type (
	// ClassesResponse lists the classes of member by name.
	ClassesResponse struct {
		Classes []MemberClass `json:"classes"`
	}

	// MemberClass is a class of member.
	MemberClass struct {
		ID       record.ID     `json:"id"`
		Name     string        `json:"name"`
		Votes    bool          `json:"votes"`           // whether its members have a vote
		Default  bool          `json:"default"`         // whether it has everyone who was not moved to another class
		Dues     string        `json:"dues,omitempty"`  // per period; absent if the co-op's dues apply
		Limit    string        `json:"limit,omitempty"` // the credit limit; absent if that of the bylaws applies
		Unit     string        `json:"unit,omitempty"`
		Decision *api.Decision `json:"decision"`

		Members []api.Who `json:"members"`
		Guests  []api.Who `json:"guests,omitempty"` // guests who were moved to it
		// members who agree to be moved to it, and so to lose their vote
		Consenting []api.Who `json:"consenting,omitempty"`

		Mine       bool `json:"mine"`        // whether the user is one of its members
		MayConsent bool `json:"may_consent"` // whether the user can agree to be moved to it
		Consented  bool `json:"consented"`   // whether they have
	}
)

func listClasses(pr *api.Presenter, _ api.Nothing) (ClassesResponse, error) {
	return ClassesResponse{describeClasses(pr)}, nil
}

func describeClasses(pr *api.Presenter) []MemberClass {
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
			Name: c.Name, Votes: !c.NoVote, Default: c.Default, Unit: c.Unit, Decision: pr.Decision(c.Decision),
			Members: pr.WhosByName(members[c.Name]), Guests: pr.WhosByName(guests[c.Name]),
			ID: member.NameID(c.Name), Consenting: pr.WhosByName(agreed),
			Mine: slices.Contains(members[c.Name], pr.Me.ID), Consented: slices.Contains(agreed, pr.Me.ID),
		}
		out.MayConsent = people.LosesVote(pr.Me, c) && !out.Consented
		if c.OwnDues {
			out.Dues = pr.FormatAmount(c.Dues, c.Unit)
		}
		if c.OwnLimit {
			out.Limit = pr.FormatAmount(c.Limit, c.Unit)
		}
		all = append(all, out)
	}
	return all
}
