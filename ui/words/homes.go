package words

// homes is what node/keys and node/store say of homes, codes, words and disks.
var homes = Table{
	"home/foreign": {
		Text:   "this home is not yours alone: {0} {1}. Nothing was read or written there",
		Hint:   "look at it and take it out of the home, or use another --home",
		Status: Failed,
	},
	"home/gone": {Text: "there is no such co-op on this computer any more", Status: NotFound},
	"home/has-coop": {
		Text:   "this home has a co-op already: {0}",
		Hint:   "use another --home for another co-op",
		Status: Usage,
	},
	"home/in-use": {
		Text:   "this home is in use by {1}: a node runs on {0} already",
		Hint:   "stop it with `coop down`, or use another --home",
		Status: Unavailable,
	},
	"home/no-folder": {Text: "{0} is no folder", Status: Failed},
	"home/of-another": {
		Text:   "this home is not yours alone: {0} belongs to user {1}",
		Hint:   "work as that user, or use another --home",
		Status: Failed,
	},
	"home/open": {
		Text:   "this home is not yours alone: others can open {0}, which has mode {1} ({2})",
		Hint:   "run `chmod 700 {0}`",
		Status: Failed,
	},

	"secrets/damaged": {
		Text:   "the file secrets is damaged: {0}: {1}. Without its key this computer cannot sign. Nothing was deleted",
		Hint:   withoutSecrets,
		Status: Failed,
	},
	"keys/no-login": {
		Text:   "with a passphrase Coop cannot start by itself",
		Hint:   "open it yourself, or let the keyring guard your keys",
		Status: Usage,
	},
	"keys/locked": {
		Text: "your keys are locked",
		Hint: "say it again at a terminal, which asks for the passphrase; or name a file with it in " +
			"COOP_PASSPHRASE_FILE",
		Status: Unavailable,
	},
	"keys/other-passphrase": {
		Text: "that is not the passphrase",
		Hint: "if you have forgotten it, ask any member for a code, and come back in another --home with your " +
			"24 words: coop join - --as NAME-OF-THE-COMPUTER --words -",
		Status: Usage,
	},
	"keys/no-keyring": {
		Text: "the keyring of this system does not give what opens your keys: {0}",
		Hint: "log in at the desktop. If the keyring is gone, ask any member for a code, and come back in " +
			"another --home with your 24 words: coop join - --as NAME-OF-THE-COMPUTER --words -",
		Status: Unavailable,
	},
	"keys/keyring-refuses": {
		Text:   "this system has no open keyring: {0}. Nothing was changed",
		Hint:   "take a passphrase instead",
		Status: Failed,
	},
	"keys/short-passphrase": {Text: "a passphrase has at least {0} characters", Status: Usage},
	"keys/two-passphrases": {
		Text:   "the two passphrases are not the same. Nothing was changed",
		Status: Usage,
	},
	"keys/no-passphrase": {
		Text:   "only keys with a passphrase can be locked",
		Hint:   "coop keys protect passphrase",
		Status: Usage,
	},
	"secrets/other-version": {
		Text: "a newer version of Coop wrote {0}, and this one cannot read it. Nothing was changed",
		Hint: "install the newest version of Coop on this computer, and open it again", Status: Failed,
	},
	"secrets/exposed": {
		Text:   "others on this computer can read the secrets: {0} has mode {1}",
		Hint:   "run `chmod 600 {0}`, and revoke this computer if they may have read it",
		Status: Failed,
	},
	"secrets/missing": {
		Text: "the file secrets is missing from {0}, where there is a home of a co-op. Without its key this computer " +
			"cannot sign. Nothing was deleted",
		Hint:   withoutSecrets,
		Status: Failed,
	},

	"phrase/length": {
		Text:   "a phrase has {0} words, this one has {1}",
		Hint:   "write all of them, in their order",
		Status: Usage,
	},
	"phrase/other": {Text: "word {0} is not the one that stands on this computer",
		Hint: "look at your paper and at the words here, and write it anew"},
	"phrase/word": {Text: "word {0}, {1q}, is in no phrase: is it {2q}?", Status: Usage},
	"phrase/wrong": {
		Text: "each of the words exists, but together they are no phrase: one is read wrongly, or two have changed " +
			"places",
		Hint:   "compare them with the paper",
		Status: Usage,
	},

	"remove/last": {
		Text: "nobody else has this co-op: with this computer it is gone for good",
		Hint: "if it shall be gone: coop home remove --yes NAME --lose",
	},
	"remove/name": {Text: "to take it off this computer, type the name of the co-op: {0q}", Status: Usage},
	"remove/only-here": {
		Text: "{0 thing things} that you did here nobody else has yet, and would be lost",
		Hint: "leave `coop up` running where another member's computer can be reached; or lose it: coop home remove " +
			"--yes NAME --lose",
	},
	"remove/teller": {
		Text: "this computer keeps the minutes. Without it, what the others do may not become final",
		Hint: "let another computer take over first: coop device seat; or if nobody needs it: coop home remove --yes " +
			"NAME --lose",
	},

	"picture/no-code": {Text: "no code was found in the picture", Hint: nearer, Status: Usage},

	"process/number":  {Text: "process {0}"},
	"process/unknown": {Text: "another program"},

	"file/changed":    {Text: "something in it was changed: the checksum in its last line is that of another text"},
	"file/cut":        {Text: "{0} is cut off or overwritten"},
	"file/link":       {Text: "is a link"},
	"file/missing":    {Text: "{0} is missing"},
	"file/no-end":     {Text: "its end, with the checksum, is not there"},
	"file/no-key":     {Text: "a key is not there"},
	"file/odd":        {Text: "is neither a file nor a folder"},
	"file/of-another": {Text: "belongs to user {0}"},
	"file/two-names":  {Text: "is also somewhere else, under another name"},
	"file/unread":     {Text: "{0} cannot be read: {1}", Status: Failed},
	"file/unwritten":  {Text: "{0} cannot be written: {1}", Status: Failed},

	"disk/left": {Text: "{0} MB are left, and coop needs {1} MB"},

	"store/damaged": {
		Text: "the store is damaged: {0}: {1}. Nothing was deleted",
		Hint: "check the disk, then move the folder {0} away: `coop up` then fetches the records from other members' " +
			"computers. If nobody else has them yet, put the whole folder back from a backup",
		Status: Failed,
	},
	"store/failed": {Text: "the store {0} cannot be used: {1}", Status: Failed},
	"store/forbidden": {
		Text:   "you may not use {0}: {1}",
		Hint:   "give it to yourself with chown, or choose another home",
		Status: Failed,
	},
	"store/full": {
		Text:   "the disk is full, and {0} is on it: {1}",
		Hint:   "make room and try again",
		Status: Failed,
	},
	"store/in-use": {
		Text:   "the store is in use: {1} has {0} open",
		Hint:   "stop it with: coop down",
		Status: Unavailable,
	},
	"store/read-only": {
		Text:   "the disk is read-only, and {0} is on it: {1}",
		Hint:   "have it mounted for writing, or look whether it is failing, and try again",
		Status: Failed,
	},
	"store/stopped": {Text: "the store takes no records until it is opened again: {0}", Status: Failed},
	"store/unread":  {Text: "{0}; nor can it be read meanwhile: {1}", Status: Failed},

	"store/lacks":         {Text: "{0} of {1} records are there"},
	"store/no-record":     {Text: "record {0} of {1} is not there"},
	"store/unread-record": {Text: "record {0} of {1} cannot be read: {2}"},
}

// nearer is how a code is photographed.
const nearer = "hold the camera straight before it, so that the whole square is in the picture, sharp and large"

// withoutSecrets is what to do in a home whose secrets are lost.
const withoutSecrets = "put this one file back from a copy, also an old one. Without a copy of it, " +
	anotherComputer + "YOUR-NAME. Then revoke this one there: coop device revoke COMPUTER"
