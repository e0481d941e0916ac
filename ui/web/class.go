package web

import (
	"net/url"
	"slices"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// classSection declares the pages for classes of member.
var classSection = section{
	routes: []page{
		{"/classes", showClasses, actions{
			"consent": signForm[wish.ConsentToClass](noID), "withdraw": signForm[wish.WithdrawClassConsent](noID),
		}},
		{"/classes/{id}", showClasses, nil},
	},
	tab:      peopleMenu,
	subjects: map[string]subject{"class": {path: "/classes/"}},
	links: func(f frame) []menuLink {
		if !f.Supports(member.Classes) {
			return nil
		}
		return []menuLink{{peopleMenu, "/classes", f.say("Classes")}}
	},
}

// classesPage is the data of the page of classes.
type classesPage struct {
	Classes []api.MemberClass
	Votes   bool // whether the user can make proposals
}

// showClasses shows all classes, or the one that the path names.
func showClasses(v *api.View, r *visit) (pageResult, error) {
	all, err := api.ClassesR.Answer(v, api.Nothing{})
	d := classesPage{all.Classes, mayPropose(v)}
	if only := r.PathValue("id"); only != "" {
		d.Classes = slices.DeleteFunc(d.Classes, func(c api.MemberClass) bool { return c.ID.String() != only })
		if len(d.Classes) == 0 {
			err = reason.New("class/unknown", only)
		}
	}
	return pageResult{file: "classes", title: "Classes of member", data: d, live: "classes"}, err
}

// ChangePath returns the address of the form that changes c, with its current terms filled in.
func (classesPage) ChangePath(c api.MemberClass) string {
	query := url.Values{
		"what": {proposal.EffectClass}, "name": {c.Name}, "vote": {wish.Voting}, "unit": {c.Unit},
		"dues": {presetAmount(c.Dues)}, "limit": {presetAmount(c.Limit)},
	}
	if !c.Votes {
		query.Set("vote", wish.NonVoting)
	}
	return "/decisions/new?" + query.Encode()
}

// MovePath returns the address of the form that moves people to c. It selects those who have agreed to that.
func (classesPage) MovePath(c api.MemberClass) string {
	query := url.Values{"what": {proposal.EffectClassMove}, "name": {c.Name}}
	for _, who := range c.Consenting[:min(len(c.Consenting), proposal.MaxMembers)] {
		query.Add("who", who.ID.String())
	}
	return "/decisions/new?" + query.Encode()
}
