package people

import (
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

// joiningSubject has the pages for agreements, admission and profiles.
var joiningSubject = kit.Subject{
	Name: "joining",
	Routes: []kit.Route{
		{Path: "/agreement", Show: showJoining, Actions: kit.Actions{
			"accept": kit.SignForm[people.AcceptAgreement](kit.NoID),
			"answer": answerQuestions,
		}},
		{Path: "/people/profiles", Show: listProfiles},
		{Path: "/people/profile", Show: editProfile, Actions: kit.Actions{
			"": saveProfile, "erase": kit.SignForm[people.EraseProfile](kit.NoID),
		}},
	},
	Tab:         kit.PeopleMenu,
	ErrorFields: kit.ErrorFields{"profile/long": {"text", "bio", "skills", "contact"}},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{
			{Menu: kit.PeopleMenu, Path: "/people/profiles", Label: f.Say("Skills and contacts")},
			{Menu: kit.PeopleMenu, Path: "/agreement", Label: f.Say("Becoming a member")},
		}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		heading, joining := f.Say("Your membership"), kit.FixedPath("/agreement")
		return map[view.TaskKind]kit.TaskStyle{
			people.TaskHearing: {Tab: kit.DecisionsMenu, Heading: heading, Action: f.Say("Read and respond")},
			people.TaskSuspended: {Tab: kit.PeopleMenu, Heading: heading, Action: f.Say("View details"),
				Path: func(allapi.Task) string { return "/people/" + f.Status.Me.ID.String() }},
			people.TaskAgreement: {
				Tab: kit.PeopleMenu, Heading: heading, Action: f.Say("Read the agreement"), Path: joining,
			},
			people.TaskJoinQuestions: {
				Tab: kit.PeopleMenu, Heading: heading, Action: f.Say("Answer the questions"), Path: joining,
			},
		}
	},
}
