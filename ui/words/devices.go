package words

// deviceMessages has the messages about devices, keys and recovery phrases.
var deviceMessages = Table{
	"device/added-before": {
		Text: "{1} has already used the device key {0#}",
		Hint: "set up the device again with a new key",
	},
	"device/by-another": {Text: "{0} cannot add a device for {1}. Only {1} can"},
	"device/forked":     {Text: "{0} sent conflicting records, so the device is blocked", Hint: "use another device"},
	"device/locked":     {Text: "this device is locked", Hint: "unlock it to make changes"},
	"device/new-keys":   {Text: "this device cannot be added", Hint: "join again from an empty data folder"},
	"device/not-added":  {Text: "your other device could not be added: {0}"},
	"device/not-in":     {Text: "this device does not have access to the co-op: {0}"},
	"device/not-joined": {
		Text:   "this device has not joined the co-op yet",
		Hint:   "you can make changes and sync once it is approved",
		Status: Pending,
	},
	"device/of-another": {Text: "device {1#} does not belong to {0}, and members can only manage their own devices"},
	"device/out": {
		Text: "{0}",
		Hint: "join again from an empty data folder (coop --home NEW …). If you have another device, run `coop " +
			"device invite` there, then `coop join - --as DEVICE`. If you have your recovery phrase, get a code " +
			"from any member, then run `coop join - --as DEVICE --words -`. If you have neither, ask any member to " +
			"run: coop member recover {1!}",
	},
	"device/out-expelled": {
		Text: "{0}",
		Hint: "if the members lift the expulsion, get an invitation code and run this in the same data folder: " +
			"coop join -",
	},
	"device/out-left": {
		Text: "{0}",
		Hint: "to rejoin, get an invitation code and run this in the same data folder: coop join -",
	},
	"device/revoked":        {Text: "{0} was removed and can no longer make changes", Hint: "use another device"},
	"device/revoked-before": {Text: "{0} has already been removed"},
	"device/this-one": {
		Text:   "{0} is the device you are using. Once removed, it can never make changes again",
		Hint:   "to remove it anyway, add --yes. Run `coop device list` to see your other devices",
		Status: Usage,
	},
	"device/too-many": {Text: "{0} has reached the limit of {1} devices, including removed ones"},
	"device/unknown": {
		Text: "no one in the co-op has a device with the key {0#}",
		Hint: "the device must be approved first",
	},
	"device/unknown-root": {Text: "this device's recovery phrase does not belong to anyone in the co-op (key {0#})"},

	// How the keys are protected.
	"keys/keyring-refuses": {
		Text:   "the system keyring is locked or unavailable: {0}. Nothing was changed",
		Hint:   "use a passphrase instead",
		Status: Failed,
	},
	"keys/locked": {
		Text: "your keys are locked",
		Hint: "run the command in a terminal to enter your passphrase, or set COOP_PASSPHRASE_FILE to a file " +
			"that contains it",
		Status: Unavailable,
	},
	"keys/no-keyring": {
		Text: "your keys could not be unlocked with the system keyring: {0}",
		Hint: "log in to your desktop. If the keyring is lost, ask any member for an invitation code and join " +
			"with your recovery phrase in another --home: coop join - --as DEVICE --words -",
		Status: Unavailable,
	},
	"keys/no-login": {
		Text:   "Coop cannot start automatically while a passphrase protects your keys",
		Hint:   "open Coop yourself, or protect your keys with the system keyring instead",
		Status: Usage,
	},
	"keys/no-passphrase": {
		Text:   "you need a passphrase to lock your keys",
		Hint:   "set one: coop keys protect passphrase",
		Status: Usage,
	},
	"keys/other-passphrase": {
		Text: "the passphrase is incorrect",
		Hint: "if you have forgotten it, ask any member for an invitation code and join with your recovery " +
			"phrase in another --home: coop join - --as DEVICE --words -",
		Status: Usage,
	},
	"keys/short-passphrase": {Text: "the passphrase must have at least {0} characters", Status: Usage},
	"keys/two-passphrases":  {Text: "the passphrases do not match. Nothing was changed", Status: Usage},

	// Recovery phrases.
	"phrase/length": {
		Text:   "a recovery phrase has {0} words, and you entered {1}",
		Hint:   "enter all the words in order",
		Status: Usage,
	},
	"phrase/other": {
		Text: "word {0} does not match your recovery phrase",
		Hint: "view your recovery phrase again and correct your paper copy",
	},
	"phrase/word": {Text: "word {0}, {1q}, is not a recovery phrase word. Did you mean {2q}?", Status: Usage},
	"phrase/wrong": {
		Text:   "this is not a valid recovery phrase. A word may be wrong, or two may be swapped",
		Hint:   "check it against your paper copy",
		Status: Usage,
	},
	"words/forgotten": {
		Text: "your recovery phrase is not stored on this computer. Look for your paper copy, or on the device " +
			"where you first joined",
	},
	"words/needed": {
		Text: "this needs your recovery phrase, which is not stored on this computer",
		Hint: "enter it with --words -",
	},
	"words/not-here": {
		Text: "your recovery phrase is not stored on this computer",
		Hint: "create the code on the device that has it",
	},
	"words/of-another": {Text: "this recovery phrase does not belong to {0}"},

	// Spare recovery phrases and restoring access.
	"spare/in-use": {Text: "this recovery phrase has already been used", Hint: "create a new one as your spare"},
	"spare/named-before": {
		Text: "{0} already has a spare recovery phrase",
		Hint: "you can set a new one after using it, or after the members restore your access",
	},
	"spare/old-words": {
		Text: "this recovery phrase has already been used, so it is not your spare. Remove the co-op from this " +
			"computer and join again with the spare phrase",
	},
	"spare/other": {Text: "this is not the spare recovery phrase of {0}"},
	"spare/other-code": {
		Text:   "a spare recovery phrase only works with a recovery invitation created for you",
		Hint:   "ask any member to run: coop member recover YOUR-NAME",
		Status: Usage,
	},
	"spare/too-often": {
		Text: "{0} has reached the limit of {1} recoveries with a spare phrase",
		Hint: "ask the members to restore your access",
	},
	"spare/unsigned":  {Text: "the spare recovery phrase was not authorized with the current phrase of {0}"},
	"recover/gone":    {Text: "{0} is no longer in the co-op and needs an invitation to rejoin"},
	"recover/propose": {Text: `coop proposal open --title "New keys" --effect recover:{0!},{1#}`},
	"recover/propose-seat": {
		Text: `coop proposal open --title "New keys" --effect tellers:{2!,} --effect recover:{0!},{1#}`,
	},
	"recover/tellers-first": {Text: "no decision can take effect until {0} is replaced as a teller. {1}"},
}
