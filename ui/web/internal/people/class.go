package people

import (
	"net/url"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// classSubject declares the pages for classes of member.
var classSubject = kit.Subject{
	Name: "class",
	Routes: []kit.Route{
		{Path: "/classes", Show: showClasses, Actions: kit.Actions{
			"consent":  kit.SignForm[people.ConsentToClass](kit.NoID),
			"withdraw": kit.SignForm[people.WithdrawClassConsent](kit.NoID),
		}},
		{Path: "/classes/{id}", Show: showClasses},
	},
	Tab:   kit.PeopleMenu,
	Items: map[string]kit.ItemPages{"class": {Path: "/classes/"}},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.PeopleMenu, Path: "/classes", Label: f.Say("Classes")}}
	},
}

// classesPage is the data of the page of classes.
type classesPage struct {
	Classes []peopleapi.MemberClass
	Votes   bool // whether the user can make proposals
}

// showClasses shows all classes, or the one that the path names.
func showClasses(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	all, err := peopleapi.ClassesRoute.Answer(pr, api.Nothing{})
	d := classesPage{all.Classes, shared.MayPropose(pr)}
	if only := r.PathValue("id"); only != "" {
		d.Classes = slices.DeleteFunc(d.Classes, func(c peopleapi.MemberClass) bool { return c.ID.String() != only })
		if len(d.Classes) == 0 {
			err = reason.New("class/unknown", only)
		}
	}
	return kit.Page{Template: "classes", Title: "Classes of member", Data: d, Live: "classes"}, err
}

// ChangePath returns the address of the form that changes c, with its current terms filled in.
func (classesPage) ChangePath(c peopleapi.MemberClass) string {
	query := url.Values{
		"what": {proposal.EffectClass}, "name": {c.Name}, "vote": {people.Voting}, "unit": {c.Unit},
		"dues": {shared.PresetAmount(c.Dues)}, "limit": {shared.PresetAmount(c.Limit)},
	}
	if !c.Votes {
		query.Set("vote", people.NonVoting)
	}
	return "/decisions/new?" + query.Encode()
}

// MovePath returns the address of the form that moves people to c. It selects those who have agreed to that.
func (classesPage) MovePath(c peopleapi.MemberClass) string {
	query := url.Values{"what": {proposal.EffectClassMove}, "name": {c.Name}}
	for _, who := range c.Consenting[:min(len(c.Consenting), proposal.MaxMembers)] {
		query.Add("who", who.ID.String())
	}
	return "/decisions/new?" + query.Encode()
}
