package api

import "coop/node/service/people"

// joiningCommands lists the commands for agreements, admission and suspension.
var joiningCommands = []CommandSpec{
	declareCommand[people.AcceptAgreement]("accept-agreement", "accept the membership agreement"),
	declareCommand[people.AnswerQuestions]("answer-questions", "answer the questions for joining"),
	declareCommand[people.Endorse]("endorse", "support a guest's membership"),
	declareCommand[people.SaveProfile]("save-profile", "publish your profile, and erase the previous one"),
	declareCommand[people.EraseProfile]("erase-profile",
		"erase your profile and your answers to the questions for joining"),
	declareCommand[people.ForgetProfile]("forget-profile", "have a former member's profile erased at their request"),
}

// The endpoints for agreements, admission and profiles, other than commands.
var (
	JoiningRoute = query(getJoining, Route[Nothing, JoiningResponse]{
		Path: "joining", Guests: true,
		Does: "get the membership agreement, the questions for joining and the admission rule",
	})
	ProfilesRoute = query(listProfiles, Route[ProfilesRequest, ProfilesResponse]{
		Path: "profiles", Guests: true,
		Does: "list or search the profiles",
	})
)
