package words

// desktopMessages has the messages about desktop integration and the sample co-op.
var desktopMessages = Table{
	"desktop/control-character": {
		Text:   "{0q} contains a line break or another control character",
		Hint:   "rename it and try again",
		Status: Usage,
	},
	"desktop/no-menu": {
		Text:   "Coop cannot add itself to the menu on this system",
		Hint:   "move it to your applications folder, and double-click it to open it",
		Status: Usage,
	},
	"desktop/no-user-folder": {Text: "your user folder could not be found: {0}", Hint: "set COOP_HOME", Status: Failed},
	"desktop/systemd": {
		Text:   "systemd reported: {0}",
		Hint:   "log in at the desktop or over ssh, and try again",
		Status: Failed,
	},
	"sample/unavailable": {
		Text: "this is not available in the sample co-op",
		Hint: "create or join a co-op to use it",
	},
}
