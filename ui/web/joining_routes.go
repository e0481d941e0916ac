package web

import (
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// joiningSection has the pages for agreements, admission and profiles.
var joiningSection = section{
	routes: []page{
		{"/agreement", showJoining, actions{
			"accept": signForm[wish.AcceptAgreement](noID), "answer": signForm[wish.AnswerQuestions](noID),
		}},
		{"/people/profiles", listProfiles, nil},
		{"/people/profile", editProfile, actions{"": saveProfile, "erase": signForm[wish.EraseProfile](noID)}},
	},
	tab:         peopleMenu,
	errorFields: errorFields{"profile/long": {"text", "bio", "skills", "contact"}},
	links: func(f frame) []menuLink {
		return []menuLink{
			{peopleMenu, "/people/profiles", f.say("Skills and contacts")},
			{peopleMenu, "/agreement", f.say("Becoming a member")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		heading, joining := f.say("Your membership"), fixedPath("/agreement")
		return map[desk.TaskKind]taskStyle{
			desk.TaskHearing: {tab: decisionsMenu, heading: heading, action: f.say("Read and respond")},
			desk.TaskSuspended: {tab: peopleMenu, heading: heading, action: f.say("View details"),
				path: func(api.Task) string { return "/people/" + f.Status.Me.ID.String() }},
			desk.TaskAgreement: {tab: peopleMenu, heading: heading, action: f.say("Read the agreement"), path: joining},
			desk.TaskJoinQuestions: {
				tab: peopleMenu, heading: heading, action: f.say("Answer the questions"), path: joining,
			},
		}
	},
}
