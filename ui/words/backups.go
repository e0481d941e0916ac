package words

// backupMessages has the messages about backups and imported history.
var backupMessages = Table{
	"backup/damaged": {
		Text:   "this backup is damaged or incomplete. Nothing was restored",
		Hint:   "copy the file again from its source, or use another backup",
		Status: Failed,
	},
	"backup/exists": {
		Text:   "{0} already exists",
		Hint:   "choose another name, because backups are never overwritten",
		Status: Usage,
	},
	"backup/foreign": {
		Text: "this backup was not made on one of your devices, so it cannot be trusted",
		Hint: "use a backup that you made yourself",
	},
	"backup/never": {
		Text: "some of your changes exist only on this computer, and you have no backup",
		Hint: "save one to another disk: coop backup create FILE",
	},
	"backup/none": {Text: "this file is not a Coop backup, or it is damaged", Status: Usage},
	"backup/old": {
		Text: "some of your changes exist only on this computer, and your last backup was made {0}",
		Hint: "save a new one to another disk: coop backup create FILE",
	},
	"backup/other-version": {
		Text:   "this backup was made by another version of Coop and cannot be read",
		Hint:   updateCoop,
		Status: Failed,
	},
	"backup/other-words": {
		Text: "this recovery phrase does not open the backup",
		Hint: "use the phrase that the backup's owner had when it was made. If you did, the file is damaged",
	},
	"home/restoring": {
		Text:   "restoring a backup into {0} was interrupted",
		Hint:   "restore it again: coop backup restore FILE",
		Status: Failed,
	},

	"past/large": {Text: "the file is too large to import as history (the limit is {0} MiB)"},
	"past/older": {
		Text: "you have already imported a longer history of that co-op",
		Hint: "to replace it, remove it first",
	},
	"past/own": {
		Text:   "this file was exported from the co-op you are in",
		Hint:   "import it into a different co-op",
		Status: Usage,
	},
	"past/unknown": {
		Text:   "{0q} does not match exactly one imported history",
		Hint:   "use its ID from the list",
		Status: NotFound,
	},
	"past/unsound": {Text: "the file could not be verified: {0}", Hint: "export it again from the other co-op"},
}
