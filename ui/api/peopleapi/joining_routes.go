package peopleapi

import (
	"coop/node/service/people"
	"coop/ui/api"
)

// joiningCommands lists the commands for agreements, admission and suspension.
var joiningCommands = []api.CommandSpec{
	api.DeclareCommand[people.AcceptAgreement]("accept-agreement", "accept the membership agreement"),
	api.DeclareCommand[people.AnswerQuestions]("answer-questions", "answer the questions for joining"),
	api.DeclareCommand[people.Endorse]("endorse", "support a guest's membership"),
	api.DeclareCommand[people.SaveProfile]("save-profile", "publish your profile, and erase the previous one"),
	api.DeclareCommand[people.EraseProfile]("erase-profile",
		"erase your profile and your answers to the questions for joining"),
	api.DeclareCommand[people.ForgetProfile]("forget-profile",
		"have a former member's profile erased at their request"),
}

// The endpoints for agreements, admission and profiles, other than commands.
var (
	JoiningRoute = api.DeclareQuery(getJoining, api.Route[api.Nothing, JoiningResponse]{
		Path: "joining", Guests: true,
		Does: "get the membership agreement, the questions for joining and the admission rule",
	})
	ProfilesRoute = api.DeclareQuery(listProfiles, api.Route[ProfilesRequest, ProfilesResponse]{
		Path: "profiles", Guests: true,
		Does: "list or search the profiles",
	})
)
