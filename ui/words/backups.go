package words

// backups is what is said of backups, and of the histories of other co-ops.
var backups = Table{
	"backup/damaged": {Text: "this backup is damaged, or its end is missing. Nothing of it was put back",
		Hint: "copy it once more from where it was made, or take another one", Status: Failed},
	"backup/exists": {Text: "{0} is there already", Hint: "choose another name: nothing is written over a backup",
		Status: Usage},
	"backup/foreign": {Text: "none of your computers made this backup, so it may say what is not true",
		Hint: "take one that you made"},
	"backup/never": {Text: "what you did here is on no other computer, and there is no backup of it",
		Hint: "coop backup create FILE, on another disk"},
	"backup/none": {Text: "this file is no backup of a co-op, or its beginning is damaged", Status: Usage},
	"backup/old": {Text: "what you did here is on no other computer, and the last backup is from {0}",
		Hint: "coop backup create FILE, on another disk"},
	"backup/other-version": {Text: "another version of Coop made this backup, and this one cannot read it",
		Hint: "install the newest version of Coop on this computer, and try again", Status: Failed},
	"backup/other-words": {Text: "these 24 words do not open this backup",
		Hint: "it takes those of whose backup it is, as they were when it was made; or its beginning is damaged"},

	"past/large": {Text: "this file has more than {0} MiB, which is too much to keep as history"},
	"past/older": {Text: "a longer history of that co-op is here already", Hint: "to replace it, remove that first"},
	"past/own":   {Text: "this file is of this very co-op", Hint: "bring it into another one", Status: Usage},
	"past/unknown": {Text: "{0q} means no history on this computer, or more than one",
		Hint: "take its id from the list", Status: NotFound},
	"past/unsound": {Text: "this file proves nothing: {0}", Hint: "export it once more in the other co-op"},

	"home/restoring": {Text: "a backup was being put back into {0}, and something stopped that",
		Hint: "put it back once more: coop backup restore FILE", Status: Failed},
}
