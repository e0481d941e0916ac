package web

// peopleRoutes lists the pages of the People section.
var peopleRoutes = []page{
	{"/wait", showWaiting, nil},
	{"/people", showPeople, acts{"admit": approveRequest, "refuse": refuseRequest}},
	{"/people/{id}", showPerson, acts{"endorse": endorseGuest}},
	{"/people/register", showRegister, nil},
	{"/invites", showInvitations, acts{"": createInvitation, "back": takeBackInvite, "keep": showCodeAgain,
		"poster": showCodeAgain, "admit": keepingCode(approveRequest), "refuse": keepingCode(refuseRequest)}},
	{"/trouble", showProblems, nil},
	{"/trouble/{id}", showProblem, nil},
}
