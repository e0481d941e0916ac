package words

import "maps"

// English has a message for every reason code, as the terminal shows it. [Window] and the translations derive from it.
//
// A message's text says what is wrong or what happened, and its hint says what to do. Both start in lower case and have
// no final full stop, so that they can be embedded in other messages; the interfaces add capitals and punctuation.
var English = &Language{Tag: "en", Name: "English", Says: mergeTables(
	apiMessages,
	auditMessages,
	backupMessages,
	countMessages,
	decisionMessages,
	desktopMessages,
	deviceMessages,
	documentMessages,
	folderMessages,
	formatMessages,
	generalMessages,
	importMessages,
	joiningMessages,
	limitMessages,
	listingMessages,
	lookupMessages,
	moneyMessages,
	newsMessages,
	nodeMessages,
	peopleMessages,
	problemMessages,
	protocolMessages,
	recordMessages,
	subjects.messages,
	syncMessages,
	tallyMessages,
	tellerMessages,
	upgrade,
)}

// mergeTables returns a new table with the entries of all tables. For a repeated code, the last entry wins.
func mergeTables(tables ...Table) Table {
	size := 0
	for _, t := range tables {
		size += len(t)
	}
	all := make(Table, size) // growing it would slow every start
	for _, t := range tables {
		maps.Copy(all, t)
	}
	return all
}

// Hints that several tables share.
const (
	installLatest = "install the latest version of Coop on this computer"
	updateCoop    = installLatest + ", then try again"
)

// generalMessages has the messages that belong to no subject.
var generalMessages = Table{
	// An error from the operating system or a library. It is quoted because it is not translated.
	"other": {Text: "technical error {0q}", Status: Failed},

	"protocol/broken": {Text: "the data is not in the expected format"},
}
