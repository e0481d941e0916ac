package web

// first lists the pages of a data folder that has no co-op yet.
var first = []page{
	{"/welcome", showWelcome, nil},
	{"/found", showFoundForm, acts{"": foundCoop}},
	{"/join", showJoinForm, acts{"look": checkCode, "scan": scanCode, "": joinCoop}},
	{"/restore", restore, acts{"": putBack}},
}
