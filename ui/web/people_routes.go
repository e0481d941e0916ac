package web

import (
	"coop/node/desk"
	"coop/node/wish"
)

// peopleSection has the pages for members, invitations and problems.
var peopleSection = section{
	routes: []page{
		{"/wait", showWaiting, nil},
		{"/people", showPeople, actions{"admit": approveRequest, "refuse": refuseRequest}},
		{"/people/{id}", showPerson, actions{"endorse": signForm[wish.Endorse]("who")}},
		{"/people/register", showRegister, nil},
		{"/invites", showInvitations, actions{"": createInvitation, "back": revokeInvitation, "keep": redisplay,
			"poster": redisplay, "household": inviteHousehold,
			"admit": keepingCode(approveRequest), "refuse": keepingCode(refuseRequest)}},
		{"/trouble", showProblems, nil},
		{"/trouble/{id}", showProblem, nil},
	},
	tab:           peopleMenu,
	otherTabs:     map[string]string{"/wait": noTab, "/trouble": noTab},
	forNonMembers: []string{"/wait"},
	subjects:      map[string]subject{"member": {"/people/", "users"}},
	errorFields: errorFields{
		"card": {"card"}, "invite/uses": {"uses"}, "member/name": {"as", "name"}, "member/none": {"to", "who", "with"},
		"member/several": {"to", "who", "with"},
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskAdmit: {
				tab: peopleMenu, heading: f.say("Join requests"), id: "at-the-door", more: peopleMenu,
			},
			desk.TaskFinalBalance:   {heading: f.say("Former members"), more: peopleMenu, word: wordFinalBalanceTask},
			desk.TaskProposeMembers: {heading: f.say("New guests"), word: wordNewGuestsTask},
		}
	},
}
