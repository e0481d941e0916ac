package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// joiningSection has the pages for agreements, admission and profiles.
var joiningSection = section{
	routes: []page{
		{"/agreement", showJoining, acts{"accept": acceptAgreement, "answer": answerQuestions}},
		{"/people/profiles", listProfiles, nil},
		{"/people/profile", editProfile, acts{"": saveProfile, "erase": eraseProfile}},
	},
	links: func(f frame) []menuLink {
		return []menuLink{
			{peopleMenu, "/people/profiles", f.say("Skills and contacts")},
			{peopleMenu, "/agreement", f.say("Becoming a member")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		heading, joining := f.say("Your membership"), func(api.Task) string { return "/agreement" }
		return map[desk.TaskKind]taskStyle{
			desk.TaskHearing: {decisionsMenu, heading, f.say("Read and respond"), nil},
			desk.TaskSuspended: {peopleMenu, heading, f.say("View details"),
				func(api.Task) string { return "/people/" + f.Status.Me.ID.String() }},
			desk.TaskAgreement:     {peopleMenu, heading, f.say("Read the agreement"), joining},
			desk.TaskJoinQuestions: {peopleMenu, heading, f.say("Answer the questions"), joining},
		}
	},
}
