package words

// auditMessages has the messages about verifying exported records.
var auditMessages = Table{
	"evidence/newer-rules": {
		Text: "the file comes from a newer version of Coop: the co-op uses version {0} of the rules, and this " +
			"program only knows version {1}. Later payments and decisions are missing from the results",
		Hint: "update Coop and check the file again",
	},
	"evidence/other-version": {
		Text: "the file comes from another version of Coop, and this version cannot check it from record {0} on",
		Hint: "update Coop, or check the file with the version that exported it",
	},
	"evidence/undecodable": {
		Text: "it cannot be decoded ({0}). The file is damaged or comes from another version of Coop: export it " +
			"again, or update Coop",
	},
	"evidence/unreadable": {
		Text: "this version of Coop cannot read {0 record records} that the co-op confirmed, so the results " +
			"may be wrong. The first is {1#}, of type {2q}. The file comes from another version of Coop, or a " +
			"member's device signed an invalid record",
		Hint: "update Coop, or check the file with the version that exported it. If that version cannot read the " +
			"record either, the record had no effect in the co-op",
	},
}
