package words

// formats has the messages about the versions of stored data, and about refused join requests.
var formats = Table{
	"home/old-format": {
		Text:   "the data folder {0} is from an earlier version of Coop and needs an upgrade. Nothing was changed",
		Hint:   "open Coop and choose Upgrade co-op",
		Status: Failed,
	},
	"store/other-version": {
		Text:   "a newer version of Coop wrote the records in {0}, and this one cannot read them. Nothing was changed",
		Hint:   "install the latest version of Coop on this computer",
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
