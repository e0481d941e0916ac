package web

// settingsActions lists the forms of the Settings page.
var settingsActions = acts{
	"rename": saveName, "out": removeDevice, "seat": moveTellerRole, "clock": confirmClock, "trust": trustDataFolder,
	"backup": downloadBackup, "leave": leaveCoop, "stop": stopNode, "habits": saveStartup, "keys": saveShortcuts,
	"theme": saveTheme,
}

// settingsRoutes lists the pages of the Settings section.
var settingsRoutes = []page{
	{"/settings", showSettings, settingsActions},
	{"/computer", showSettings, settingsActions}, // a second path for the same page
	{"/words", paper, acts{"stay": stay}},
	{"/words/check", paperCheck, acts{"": forgetWords, "stay": stay}},
	{"/words/spare", showSparePhrase, acts{"": activateSparePhrase}},
	{"/computer/guard", showProtection, acts{"": saveProtection, "lock": lockKeys}},
	{"/computer/lost", showLostDevice, acts{"out": removeDevice, "seat": moveTellerRole, "back": takeBackInvite}},
	{pastPath, showImportedHistory, acts{"": importPast, "read": readPast, "remove": removePast}},
	{"/remove", showRemoveCoop, acts{"": removeCoop}},
	{"/sync", showSync, acts{"": syncNow, "relay": switchRelay}},
	{connectPath, showConnect, acts{"": connectByCode, "look": checkCode, "scan": scanCode}},
	{stickPath, showDrive, acts{
		"": importSyncFiles, "save": downloadSyncFile, "admit": approveRequest, "refuse": refuseRequest,
	}},
	{picturesPath, showQRSync, acts{"": startQRSync, "scan": scanPart, "take": importParcel}},
	{"/sync/others", showReplacement, acts{
		"replace": replaceTellers, "look": reviewReplacement, "sign": signReplacement, "keep": downloadReplacement,
	}},
}
