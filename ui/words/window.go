package words

// Window is English for the web UI. It differs from [English] only where a message would name a command: there it
// names a page or an action instead.
var Window = &Language{Tag: "en", Name: "English", Says: withPageVariants(English.Says)}

// withPageVariants returns a copy of messages with [pageMessages] and [pageHints] applied.
func withPageVariants(messages Table) Table {
	all := mergeTables(messages, pageTerms)
	for code, e := range pageMessages {
		e.Status = all[code].Status
		all[code] = e
	}
	for _, hints := range []map[string]string{pageHints, subjects.pageHints} {
		for code, hint := range hints {
			e := all[code]
			e.Hint = hint
			all[code] = e
		}
	}
	return all
}

// pageTerms has the on-screen words for the statuses and roles that commands and programs know by another name.
var pageTerms = Table{
	"associate": {Text: "guest"},
	"awaited":   {Text: "not joined yet"},
	"resting":   {Text: "inactive"},
	"sponsor":   {Text: "membership admin"},
}

// Hints that several messages share on pages.
const (
	restoreSecretsOnPage = "restore this one file from any copy, even an old one. If you have no copy, join again " +
		"as a new device, then remove the old one under Settings › Devices"
	correctClockOnPage = "correct the clock, or confirm that it is right"
)

// pageMessages replaces the messages whose text is meant for a terminal. Each keeps its status.
var pageMessages = Table{
	"device/no-other":  {Text: "you have no other device. Add one under Settings › Devices, or propose other tellers"},
	"device/pass-seat": {Text: "let another of your devices take over from {0}"},
	"effect/form":      {Text: "the proposed change {0q} is not valid"},
	"newcomer/like-gone": {
		Text: "someone called {0} {1} ({2#}). If this is the same person, they need their recovery phrase to get " +
			"their account back",
	},
	"node/no-network": {Text: "Coop is running without a network connection", Hint: "open Coop again"},
	"once/said-before": {
		Text: "this form has already been submitted with different values",
		Hint: "submit it again",
	},
	"recover/propose":      {Text: "propose restoring access for {0}"},
	"recover/propose-seat": {Text: "propose restoring access for {0}, with {2} as tellers"},
	"request/route":        {Text: "this page does not exist"},
	"reseat/file":          {Text: "this is not a teller replacement, or it is damaged"},
	"reseat/reach-them": {
		Text: "try to contact them. If they will not return, you can only continue as a new co-op",
	},
	"reseat/sign-others": {
		Text: "try to contact them. If they will not return, {0} of the {1} members can sign to replace them " +
			"with {2}",
	},
	"reseat/too-few-left": {
		Text: "replacing the tellers needs signatures from {0} of the {1} members, and without {2} only {3} can " +
			"sign. Try to contact them: they can sign on a new device with their recovery phrase. If they will not " +
			"return, you can only continue as a new co-op",
	},
	"tellers/propose": {Text: "propose {0} as tellers"},
	"trouble/fork-do": {
		Text: "Ask {0} what happened. They may have used a copy or backup of their data folder, their key may " +
			"have been stolen, or it may have been deliberate. {0} should switch to another device and remove this " +
			"one under Settings › Devices.",
	},
	"trouble/invite-do":  {Text: "If this person should join, create a new invitation for them under People."},
	"trouble/tellers-do": {Text: "Check recent activity under Money and Decisions. Then choose other tellers."},
}

// pageHints replaces the hints that name a command or a flag. An empty hint means that the page needs none.
var pageHints = map[string]string{
	// The desktop.
	"desktop/no-user-folder": "",

	// Versions.
	"home/old-format":    "open Coop with this folder and confirm the upgrade",
	"node/older-version": "close it, then open this version to upgrade your data",

	// Backups and imported history.
	"backup/never":   "save one to another disk under Settings › Backup",
	"backup/old":     "save a new one under Settings › Backup",
	"home/restoring": "restore the backup again",

	// Amounts, payments and the treasury.
	"budget/no-line":       "choose a budget item from the list",
	"budget/none":          "choose a budget item from the list",
	"budget/which-line":    "choose a budget item from the list",
	"instalment/just-paid": "to pay the next one now, confirm that you want to pay early",
	"treasury/overdrawn":   "to pay anyway, confirm the overdraft",

	// Proposals, votes and bylaws.
	"effect/budget-purpose":  "enter what the money is for",
	"effect/bylaw":           "choose a bylaw and enter its new value",
	"effect/not-associates":  "choose only guests",
	"proposal/own-expulsion": "you can leave the co-op instead",

	// Members, roles and names.
	"rename/doubted": "to use that name anyway, confirm it",

	// Devices, keys and recovery phrases.
	"device/new-keys": "ask for a new invitation code",
	"device/out": "join again on another device with an invitation code and your recovery phrase. If " +
		"you have lost the phrase, ask the members to restore your access",
	"device/out-expelled": "if the members lift the expulsion, ask for a new invitation",
	"device/out-left":     "to rejoin, ask for a new invitation",
	"device/this-one":     "",
	"keys/locked":         "enter your passphrase",
	"keys/no-keyring": "log in to your desktop. If the keyring is lost, ask any member for an invitation " +
		"code and join again with your recovery phrase",
	"keys/no-passphrase": "set one under Settings › Security",
	"keys/other-passphrase": "if you have forgotten it, ask any member for an invitation code and join again with " +
		"your recovery phrase",
	"spare/other-code": "ask any member to create one on your page under People",
	"words/needed":     "enter your recovery phrase",

	// Invitations, join requests and continuing an earlier co-op.
	"join/is-in-already": "enter only the code and a name for this device",
	"join/leaving-unheard": "keep Coop open while another member is online, until it reports that the connection " +
		"was refused",
	"join/namesake-coop":     "ask for a code for the original co-op",
	"join/no-name":           "enter the name that other members will see",
	"join/other-coop":        "ask for a code for {0}",
	"join/other-kind":        "ask for the same kind of invitation as before",
	"join/other-person":      "ask for a code for the same person as before",
	"join/other-words":       "enter the recovery phrase you used before",
	"join/shut-out":          "if you are no longer in the co-op, rejoin with your recovery phrase",
	"join/words-gone":        "enter your recovery phrase",
	"join/words-gone-here":   "enter your recovery phrase",
	"newcomer/doubted":       "if you know who this is, you can approve them anyway",
	"newcomer/joins":         "",
	"newcomer/joins-doubted": "",
	"wait/by-hand":           "tell them that the request is yours, or join with another name",

	// Tellers, the members whose devices confirm payments and votes.
	"device/has-seat":     "choose the device that takes over",
	"reseat/done":         "",
	"reseat/signed-other": "sign this one only if the earlier one has been abandoned",
	"seat/kept":           "let another of your devices take over when you remove it",
	"tellers/few-there":   "ask them to open Coop",

	// Listings, comments, photos and prices.
	"erase/of-another":     "ask the author, or propose erasing it under Decisions",
	"hide/no-moderator":    "ask a moderator to hide it",
	"hide/not-hidden-here": "",

	// Importing listings from a file.
	"import/unit":        "",
	"table/bad-decimals": "correct these amounts, or choose the decimal separator",
	"table/bad-header":   "correct the header row",
	"table/no-unit":      "choose the currency of the prices",

	// Edits to listings, comments and drafts.
	"doctor/documents-differ": "",

	// Names and IDs that match nothing, or more than one thing.
	"about/none":         "",
	"card/none":          "",
	"comment/none":       "",
	"content/none":       "",
	"device/none":        "choose a device from the list",
	"device/none-stands": "choose someone else",
	"device/several":     "choose a device from the list",
	"document/none":      "",
	"draft/none":         "",
	"invite/none":        "",
	"listing/none":       "",
	"member/none":        "choose someone from the list",
	"member/resembles":   "choose someone from the list",
	"payment/none":       "",
	"proposal/none":      "",
	"record/none":        "",
	"trouble/none":       "",

	// What a record does, and why one is invalid.
	"evidence/none": "",
	"record/admits": "",

	// The data folder and the files in it.
	"home/asked": "another device was checked and has no newer changes from this one. If you will never " +
		"use another copy of this data folder, confirm that this is the only copy",
	"home/copy-signed": "if this folder was restored from a backup and you will never use another copy, " +
		"confirm that this is the only copy",
	"home/foreign":  "check the file and move it out of the data folder",
	"home/has-coop": "",
	"home/in-use":   "close it, then try again",
	"home/moved": "first keep Coop open while another member is online, to check whether a copy has " +
		"been used. If you will never use another copy, confirm that this is the only one",
	"home/no-coop":          "",
	"home/nothing-to-trust": "keep Coop open while another member is online",
	"home/of-another":       "log in as that user",
	"home/put-back": "keep Coop open while another member is online. If no other device has the missing " +
		"changes, confirm that this is the only copy",
	"home/records-gone": "keep Coop open while another member is online",
	"home/unasked":      "wait a moment. Coop continues after 15 seconds if no one is online",
	"remove/last":       "to delete it anyway, confirm below",
	"remove/only-here": "keep Coop open while another member is online, or confirm that you want to remove it " +
		"anyway",
	"remove/teller":   "let another device take over first, or confirm that you want to remove it anyway",
	"secrets/damaged": restoreSecretsOnPage,
	"secrets/missing": restoreSecretsOnPage,
	"damage/records": "keep Coop open while another member is online, or sync by USB drive. Coop then repairs it. " +
		"If no one else has the records, restore a backup. Also check the disk",
	"store/damaged": "check the disk, and keep Coop open to download the records from other members. If Coop " +
		"does not start, move the folder {0} elsewhere first. If no one else has the records, restore a backup",
	"store/in-use": "close that program, then try again",

	// The running program, its clock and its API.
	"clock/before-coops":      correctClockOnPage,
	"clock/long-unasked":      correctClockOnPage,
	"clock/others-differ":     correctClockOnPage,
	"clock/set-back":          correctClockOnPage,
	"node/begins":             "continue there",
	"node/closed":             "open Coop again",
	"node/ended-unanswered":   "open Coop again and check whether it was completed",
	"node/gone":               "open Coop again",
	"node/no-answer":          "open Coop again",
	"node/not-admitted":       "keep Coop open, and ask the member who invited you to do the same",
	"node/stopped-unanswered": "wait a moment, then check whether it was completed",
	"socket/path":             "the data folder's path must be shorter than about 90 characters",
	"window/none":             "open Coop again",

	// Connections, networks and sync files.
	"address/no-peer":         "copy the whole address",
	"bundle/delayed":          "if you expected this many, allow them on Home and import the file again",
	"bundle/gap":              "import the earlier sync files first",
	"bundle/needs-passphrase": "enter the passphrase and try again",
	"bundle/note":             "copy it again from the device that will import the sync file",
	"doctor/nobody":           "",
	"door/awaited": "if that is you, join with your recovery phrase from the previous co-op. Otherwise " +
		"choose another name",
	"network/cannot-listen":   "",
	"network/not-listening":   "",
	"network/off":             "",
	"network/phones-need-udp": "",
	"network/port-taken":      "close that program",
	"peer/not-connected":      "try connecting to its address",
	"staging/delayed": "ask them why before you allow it, because every member will store these changes " +
		"permanently",
	"staging/yours": "nothing is lost. Wait, or ask them to allow your changes",
}
