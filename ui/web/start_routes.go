package web

// first has the pages of a home that has no co-op yet.
var first = []page{
	{"/welcome", welcome, nil},
	{"/found", found, acts{"": foundCoop}},
	{"/join", join, acts{"look": look, "scan": scanCode, "": joinCoop}},
	{"/restore", restore, acts{"": putBack}},
}
