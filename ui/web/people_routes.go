package web

// peopleRoutes lists the pages of the People section.
var peopleRoutes = []page{
	{"/wait", wait, nil},
	{"/people", directory, acts{"admit": approveRequest, "refuse": refuseRequest}},
	{"/people/{id}", person, nil},
	{"/people/register", register, nil},
	{"/invites", invites, acts{"": invite, "back": takeBackInvite, "keep": keepCode, "poster": keepCode}},
	{"/trouble", showProblems, nil},
	{"/trouble/{id}", showProblem, nil},
}
