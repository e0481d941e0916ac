package words

// protocolMessages has the messages about the versions of peers and sync files.
var protocolMessages = Table{
	"peer/version": {
		Text: "the other device runs a newer version of Coop (sync protocol {0}; this computer uses {1}), " +
			"so the two cannot sync",
		Hint: "if that device belongs to your co-op, install the latest version of Coop here",
	},
	"peer/older": {
		Text: "the other device runs an older version of Coop (sync protocol {0}; this computer uses {1}), " +
			"so the two cannot sync",
		Hint: "ask its owner to install the latest version of Coop, which offers to upgrade their data",
	},
	"bundle/version": {
		Text: "this sync file was written by another version of Coop (format {0}; this computer reads format {1})",
		Hint: updateCoop,
	},
	"bundle/newer-records": {
		Text: "this sync file contains records from a newer version of Coop, which this computer cannot read",
		Hint: updateCoop,
	},
	"bundle/note-version": {
		Text: "this sync note was made by a newer version of Coop (format {0}; this computer reads format {1})",
		Hint: updateCoop,
	},
	"pictures/version": {
		Text: "these QR codes were made by a newer version of Coop (format {0}; this computer reads format {1})",
		Hint: updateCoop,
	},
}
