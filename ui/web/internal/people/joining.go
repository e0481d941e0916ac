package people

import (
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

func showJoining(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d, err := peopleapi.JoiningRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "agreement", Title: "Becoming a member", Data: d}, err
}

// answerQuestions keeps the promise of the form that was shown, even if the bylaws have changed since.
func answerQuestions(r *kit.Request) (string, error) {
	return r.Sign(people.AnswerQuestions{Text: r.Typed("text"), Private: r.Typed("private") != ""})
}

// profilesPage is a page of the profiles that match a search.
type profilesPage struct {
	peopleapi.ProfilesResponse
	Search string
}

func listProfiles(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	const perPage = 50
	asked := r.URL.Query()
	q := peopleapi.ProfilesRequest{Search: asked.Get("q"), Page: api.Page{Limit: perPage, After: asked.Get("after")}}
	all, err := peopleapi.ProfilesRoute.Answer(pr, q)
	d := profilesPage{all, q.Search}
	return kit.Page{Template: "profiles", Title: "Skills and contacts", Data: d, Live: "profiles"}, err
}

// profileForm is the data of the form for the user's own profile.
type profileForm struct {
	peopleapi.Profile
	Erasable bool // whether the user has a profile or answers to erase
}

func editProfile(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	me, err := peopleapi.MemberRoute.Answer(pr, api.WhoRequest{Who: pr.Me.ID.String()})
	d := profileForm{Erasable: me.Profile != nil || me.Application != nil}
	if me.Profile != nil {
		d.Profile = *me.Profile
	}
	return kit.Page{Template: "profile", Title: "Your profile", Data: d}, err
}

func saveProfile(r *kit.Request) (string, error) {
	_, err := r.Do(people.SaveProfile{
		Bio: r.Edited("bio"), Skills: r.Edited("skills"), Contact: r.Edited("contact"),
	})
	return "/people/profiles", err
}
