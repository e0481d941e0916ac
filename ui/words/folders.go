package words

// Hints that several messages share.
const (
	restoreSecrets = "restore this one file from any copy, even an old one. If you have no copy, join again from " +
		"an empty data folder (coop --home NEW …). If you have another device, run `coop device invite` there, " +
		"then `coop join - --as DEVICE`. If you have your recovery phrase, get a code from any member, then run " +
		"`coop join - --as DEVICE --words -`. If you have neither, ask any member to run `coop member recover " +
		"YOUR-NAME`. Then remove the old device: coop device remove DEVICE"
)

// folderMessages has the messages about the data folder and the files in it.
var folderMessages = mergeTables(damageMessages, Table{
	"home/foreign": {
		Text:   "the data folder is not private: {0} {1}. Nothing was read or written there",
		Hint:   "check the file and move it out of the data folder, or use another --home",
		Status: Failed,
	},
	"home/gone": {Text: "that co-op is no longer on this computer", Status: NotFound},
	"home/has-coop": {
		Text:   "the data folder {0} already contains a co-op",
		Hint:   "use another --home for a second co-op",
		Status: Usage,
	},
	"home/in-use": {
		Text:   "Coop is already running for the data folder {0} ({1})",
		Hint:   "stop it with `coop down`, or use another --home",
		Status: Unavailable,
	},
	"home/invite-unreadable": {Text: "the invitation saved in this data folder cannot be read: {0}", Status: Failed},
	"home/no-coop": {
		Text: "there is no co-op in {0}",
		Hint: "create one with `coop create --name \"Willow Street\" --as Ana`, or join one with " +
			"`coop join - --as Bo`",
		Status: Unavailable,
	},
	"home/no-folder": {Text: "{0} is not a folder", Status: Failed},
	"home/of-another": {
		Text:   "the data folder is not private: {0} belongs to user {1}",
		Hint:   "log in as that user, or use another --home",
		Status: Failed,
	},
	"home/open": {
		Text:   "the data folder is not private: other users can open {0} (mode {1}, {2})",
		Hint:   "run `chmod 700 {0}`",
		Status: Failed,
	},
	"home/two-coops": {
		Text: "the records and the secrets file in this data folder belong to different co-ops. Nothing was " +
			"changed",
		Hint:   "restore whichever of the two was replaced",
		Status: Failed,
	},
	"home/unreadable": {Text: "the records in this data folder cannot be read: {0}", Status: Failed},

	// A data folder that may have been copied or rolled back does not sign.
	"home/asked": {
		Text: "{0}",
		Hint: "another device was checked and has no newer changes from this one. If you will never use another " +
			"copy of this data folder, run: coop device trust --yes",
		Status: Failed,
	},
	"home/copy-signed": {
		Text: "another copy of this data folder has been used since. Use that copy, or join again as a new " +
			"device and remove this one",
		Hint: "if this folder was restored from a backup and you will never use another copy, run: coop device " +
			"trust --yes",
		Status: Failed,
	},
	"home/moved": {
		Text: "this data folder was copied, restored or moved, or its marker file is damaged. You cannot make " +
			"changes until you confirm that it is the only copy, because using two copies blocks the device for good",
		Hint: "first keep `coop up` running while another member is online, to check whether a copy has been " +
			"used. If you will never use another copy, run: coop device trust --yes",
		Status: Failed,
	},
	"home/nothing-to-trust": {
		Text: "this data folder cannot be confirmed until its records have been recovered",
		Hint: "keep `coop up` running while another member is online",
	},
	"home/put-back": {
		Text: "this data folder was restored from a backup and is missing your latest changes. You cannot make " +
			"changes until they have synced from another device",
		Hint: "keep `coop up` running while another member is online. If no other device has the missing " +
			"changes, run: coop device trust --yes",
		Status: Failed,
	},
	"home/records-gone": {
		Text: "some records are missing from this data folder. You cannot make changes until they have synced " +
			"from another device",
		Hint:   "keep `coop up` running while another member is online",
		Status: Failed,
	},
	"home/signs-again": {Text: "you can make changes on this device again"},
	"home/unasked": {
		Text: "this computer has restarted since your last change. Before you can make more, Coop must check " +
			"with another device that the disk was not rolled back",
		Hint: "run `coop up`, which checks and continues after 15 seconds if no one is online. If neither the " +
			"disk nor this virtual machine was rolled back, you can run: coop device trust --yes",
		Status: Failed,
	},

	// Removing a co-op from this computer.
	"remove/last": {
		Text: "no one else has a copy of this co-op, so removing it deletes it permanently",
		Hint: "to delete it anyway: coop home remove --yes NAME --lose",
	},
	"remove/name": {Text: "to remove the co-op from this computer, type its name: {0q}", Status: Usage},
	"remove/only-here": {
		Text: "you would lose {0 change changes} that no one else has received yet",
		Hint: "keep `coop up` running while another member is online, or remove it anyway: coop home remove " +
			"--yes NAME --lose",
	},
	"remove/teller": {
		Text: "this device is a teller. Without it, the co-op may be unable to confirm payments and votes",
		Hint: "let another device take over with `coop device seat`, or remove it anyway: coop home remove --yes " +
			"NAME --lose",
	},

	// The file that holds the keys.
	"secrets/damaged": {
		Text: "the secrets file {0} is damaged: {1}. This device cannot make changes without it. Nothing was " +
			"deleted",
		Hint:   restoreSecrets,
		Status: Failed,
	},
	"secrets/exposed": {
		Text:   "other users of this computer can read your keys: {0} has mode {1}",
		Hint:   "run `chmod 600 {0}`, and remove this device if someone may have read the file",
		Status: Failed,
	},
	"secrets/missing": {
		Text: "the secrets file is missing from the data folder {0}. This device cannot make changes without it. " +
			"Nothing was deleted",
		Hint:   restoreSecrets,
		Status: Failed,
	},
	"secrets/other-version": {
		Text:   "{0} was written by a newer version of Coop and cannot be read. Nothing was changed",
		Hint:   updateCoop,
		Status: Failed,
	},

	// The database of records.
	"store/damaged": {
		Text: "the database {0} is damaged: {1}. Nothing was deleted",
		Hint: "check the disk, and run `coop up` to download the records from other members. If Coop does not " +
			"start, move the folder {0} elsewhere first. If no one else has the records, restore a backup",
		Status: Failed,
	},
	"store/busy": {
		Text: "another program is using a file of the database {0}: {1}",
		Hint: "wait until your backup program or virus scanner has finished, and try again. Nothing is " +
			"damaged",
		Status: Unavailable,
	},
	"store/failed": {Text: "the database {0} cannot be used: {1}", Status: Failed},
	"store/forbidden": {
		Text:   "you do not have permission to use {0}: {1}",
		Hint:   "make yourself its owner with chown, or choose another data folder",
		Status: Failed,
	},
	"store/full": {
		Text:   "the disk that holds {0} is full: {1}",
		Hint:   "free up some space, then try again",
		Status: Failed,
	},
	"store/in-use": {Text: "the database {0} is in use by {1}", Hint: "stop it with `coop down`", Status: Unavailable},
	"store/read-only": {
		Text:   "the disk that holds {0} is read-only: {1}",
		Hint:   "make the disk writable or check it for faults, then try again",
		Status: Failed,
	},
	"store/stopped": {Text: "the database cannot save records until Coop is restarted: {0}", Status: Failed},
	"store/unread":  {Text: "{0}; it cannot be read either: {1}", Status: Failed},

	// A browser's storage.
	"storage/full": {
		Text:   "this phone's storage is full. Everything that was already saved is safe",
		Hint:   "free up space on the phone, then reopen Coop. Don't clear this app's data: it holds your keys",
		Status: Failed,
	},
	"storage/in-use": {
		Text:   "Coop is already open in another tab or window",
		Hint:   "close it there, then try again",
		Status: Failed,
	},
	"storage/newer": {
		Text:   "a newer version of Coop saved the data on this phone",
		Hint:   "connect to the internet and reopen Coop to update it",
		Status: Failed,
	},
	"storage/unavailable": {
		Text:   "this browser doesn't let Coop use its storage: {0}",
		Hint:   "leave private browsing, allow this site to store data, or update the browser",
		Status: Failed,
	},
	"storage/no-excel": {
		Text:   "Excel files aren't supported on a phone",
		Hint:   "use a CSV file, or do this on a computer",
		Status: Usage,
	},

	// Details that complete the messages above.
	"disk/left":           {Text: "{0} MB is free, and Coop needs {1} MB"},
	"file/changed":        {Text: "its contents do not match the checksum on its last line"},
	"file/cut":            {Text: "{0} is incomplete or was overwritten"},
	"file/link":           {Text: "is a symbolic link"},
	"file/missing":        {Text: "{0} is missing"},
	"file/no-end":         {Text: "its last line, with the checksum, is missing"},
	"file/no-key":         {Text: "a key is missing"},
	"file/odd":            {Text: "is not a regular file or folder"},
	"file/of-another":     {Text: "belongs to user {0}"},
	"file/two-names":      {Text: "is hard-linked to another file"},
	"file/unread":         {Text: "{0} cannot be read: {1}", Status: Failed},
	"file/unwritten":      {Text: "{0} cannot be written: {1}", Status: Failed},
	"process/number":      {Text: "process {0}"},
	"process/unknown":     {Text: "another program"},
	"store/lacks":         {Text: "only {0} of {1} records were found"},
	"store/no-record":     {Text: "record {0} of {1} is missing"},
	"store/unread-record": {Text: "record {0} of {1} cannot be read: {2}"},
})
