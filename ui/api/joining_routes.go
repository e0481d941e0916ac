package api

import "coop/node/wish"

// joiningCommands lists the commands for agreements, admission and suspension.
var joiningCommands = []Wish{
	want[wish.AcceptAgreement]("accept-agreement", "accept the membership agreement"),
	want[wish.AnswerQuestions]("answer-questions", "answer the questions for joining"),
	want[wish.Endorse]("endorse", "support a guest's membership"),
	want[wish.SaveProfile]("save-profile", "publish your profile, and erase the previous one"),
	want[wish.EraseProfile]("erase-profile", "erase your profile and your answers to the questions for joining"),
}

// The endpoints for agreements, admission and profiles, other than commands.
var (
	JoiningR = Route[Nothing, JoiningA]{Path: "joining",
		Does: "get the membership agreement, the questions for joining and the admission rule", read: (*View).joining}
	ProfilesR = Route[ProfilesQ, ProfilesA]{Path: "profiles", Does: "list or search the profiles",
		read: (*View).profiles}
)

// joiningRoutes pairs the endpoints for agreements, admission and suspension with their handlers.
func (s *Server) joiningRoutes() []served { return []served{reads(s, JoiningR), reads(s, ProfilesR)} }
