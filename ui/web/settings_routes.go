package web

// settingsRoutes lists the pages of the Settings section.
var settingsRoutes = []page{
	{"/words", paper, acts{"stay": stay}},
	{"/words/check", paperCheck, acts{"": forgetWords, "stay": stay}},
	{"/words/spare", spare, acts{"": nameSpare}},
	{"/computer", computer, acts{"rename": rename, "out": takeOut, "seat": passSeat, "clock": clockOK,
		"trust": trustHome, "backup": keepBackup, "leave": leave, "stop": stop, "habits": keepHabits, "keys": useKeys,
		"theme": useTheme}},
	{"/computer/guard", guardPage, acts{"": protect, "lock": lock}},
	{"/computer/lost", lostComputer, acts{"out": takeOut, "seat": passSeat, "back": takeBackInvite}},
	{pastPath, pasts, acts{"": importPast, "read": readPast, "remove": removePast}},
	{"/remove", removal, acts{"": remove}},
	{"/sync", syncPage, acts{"": askForNews, "relay": switchRelay}},
	{stickPath, stick, acts{"": readNews, "save": saveNews, "admit": admit}},
	{picturesPath, pictures, acts{"": firstParcel, "scan": scanPart, "take": takeParcel}},
	{"/sync/others", reseat, acts{"replace": replaceTellers, "look": lookAtReseat, "sign": signReseat,
		"keep": keepReseat}},
}
