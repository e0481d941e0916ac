package words

import "maps"

// English is the language in which Coop was written: a table for each part of the program
// that speaks.
var English = &Language{Tag: "en", Name: "English", Says: joined(
	general, people, money, decisions, listings, syncing, homes, found, advised, told, wishes, nodes, starts, news,
	backups, upgrade, formats, protocols, audits, apiv1, tallies,
)}

func joined(tables ...Table) Table {
	all := Table{}
	for _, t := range tables {
		maps.Copy(all, t)
	}
	return all
}

// general is what no part has to itself.
var general = Table{
	// What the system or a library says, in its own words: whoever reads it may pass it on to somebody who knows.
	"other": {Text: "technical error {0q}", Status: Failed},

	"protocol/broken": {Text: "it is not written as the protocol says"},
}
