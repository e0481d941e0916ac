package words

// formatMessages has the messages about the versions of stored data, and about refused join requests.
var formatMessages = Table{
	"home/old-format": {
		Text:   "the data folder {0} is from an earlier version of Coop and needs an upgrade. Nothing was changed",
		Hint:   "run `coop upgrade`",
		Status: Failed,
	},
	"store/other-version": {
		Text:   "the records in {0} are from a newer version of Coop and cannot be read. Nothing was changed",
		Hint:   installLatest,
		Status: Failed,
	},
	"door/refused": {
		Text: "the request was refused",
		Hint: "if this is a mistake, ask a member for a new invitation",
	},
	"format/damaged": {
		Text:   "the file {0}, which records the version of your data, is damaged. Nothing was changed",
		Hint:   "install the latest version of Coop, delete that file, and open Coop again",
		Status: Failed,
	},
}
