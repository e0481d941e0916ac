package web

import (
	"coop/node/desk"
	"coop/node/wish"
)

// settingsActions lists the forms of the Settings page.
var settingsActions = actions{
	"rename": saveName, "out": removeDevice, "seat": moveTellerRole, "clock": confirmClock, "trust": trustDataFolder,
	"backup": downloadBackup, "leave": leaveCoop, "stop": stopNode, "habits": saveStartup, "keys": saveShortcuts,
	"theme": saveTheme,
}

// settingsSection has the pages for this computer, its keys and syncing.
var settingsSection = section{
	routes: []page{
		{"/settings", showSettings, settingsActions},
		{"/computer", showSettings, settingsActions}, // a second path for the same page
		{"/words", showPhrase, actions{"stay": reloadPage}},
		{"/words/check", showPhraseCheck, actions{"": deletePhrase, "stay": reloadPage}},
		{"/words/spare", showSparePhrase, actions{"": signForm[wish.NameSpare](noID)}},
		{"/computer/guard", showProtection, actions{"": saveProtection, "lock": lockKeys}},
		{"/computer/lost", showLostDevice, actions{"out": removeDevice, "seat": moveTellerRole,
			"back": revokeInvitation}},
		{pastPath, showImportedHistory, actions{"": importPast, "read": readPast, "remove": removePast}},
		{"/remove", showRemoveCoop, actions{"": removeCoop}},
		{"/sync", showSync, actions{"": syncNow, "relay": switchRelay}},
		{connectPath, showConnect, actions{"": connectByCode, "look": checkCode, "scan": scanCode}},
		{drivePath, showDrive, actions{
			"": importSyncFiles, "save": downloadSyncFile, "admit": approveRequest, "refuse": refuseRequest,
		}},
		{qrSyncPath, showQRSync, actions{"": startQRSync, "scan": scanPart, "take": importParcel}},
		{"/sync/others", showReplacement, actions{
			"replace": replaceTellers, "look": reviewReplacement, "sign": signReplacement, "keep": redisplay,
		}},
	},
	tab:           settingsMenu,
	forNonMembers: []string{"/words", "/words/check", "/remove", drivePath, connectPath},
	rawPictures:   []string{qrSyncPath, connectPath},
	errorFields: errorFields{
		"address": {"peer"}, "bundle": {"bundle"}, "device/name": {"as"}, "evidence": {"evidence"},
		"keys/other-passphrase": {"before"}, "keys/two-passphrases": {"again"}, "leave/name": {"coop"},
		"peer/not-connected": {"peer"}, "photo": {"picture"}, "phrase": {"words", "kept", "word", "spare"},
		"picture": {"picture"}, "remove/name": {"coop"}, "rename": {"name"}, "reseat/file": {"text"},
		"words": {"words", "kept"},
	},
	streamedFields: map[string]string{drivePath: "bundle", pastPath: "evidence"},
	needsComputer: []string{
		"/computer/guard", pastPath, drivePath, "/sync relay",
		"/settings backup", "/settings stop", "/settings habits",
		"/computer backup", "/computer stop", "/computer habits",
	},
	skipsStartCheck: []string{connectPath, qrSyncPath + " scan"},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskRemoveDevice: {heading: f.say("Lost a device?"), more: "/computer/lost", word: wordLostDeviceTask},
		}
	},
}
