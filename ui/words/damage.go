package words

// damageMessages has the messages about damaged files, full or failing disks, and limits on size.
var damageMessages = Table{
	"damage/records": {
		Text: "the database on this computer is damaged: {0 record records} cannot be read or shared with " +
			"other members",
		Hint: "keep `coop up` running while another member is online, or sync by USB drive. Coop then " +
			"repairs it. If no one else has the records, restore a backup. Also check the disk",
		Status: Failed,
	},
	"damage/files": {
		Text:   "the database on this computer is damaged, and Coop has not repaired it yet",
		Hint:   "make sure that the disk has free space and is writable, and check it for faults",
		Status: Failed,
	},
	"damage/repaired": {
		Text: "the damaged database was repaired, and no records were lost",
		Hint: "check the disk, and make a backup",
	},
	"damage/none": {
		Text: "no damage was found in {0 record records}",
	},
	"damage/cache": {
		Text:   "a cache file was damaged while Coop was using it. Your records are not affected",
		Hint:   "try again. If that fails, restart Coop",
		Status: Failed,
	},
	"damage/cache-rebuilt": {
		Text: "a cache file was damaged, so Coop recalculated everything from the records",
		Hint: "check the disk if this happens again",
	},
	"disk/full": {
		Text:   "the disk is full ({0q})",
		Hint:   "free up some space, then try again",
		Status: Failed,
	},
	"disk/read-only": {
		Text:   "the disk is read-only ({0q})",
		Hint:   "make it writable, or use another disk",
		Status: Failed,
	},
	"disk/file-too-large": {
		Text:   "the file is too large for this disk ({0q})",
		Hint:   "use another disk. A drive formatted as FAT32 holds files of up to 4 GB",
		Status: Failed,
	},
	"disk/failing": {
		Text:   "the disk did not respond correctly ({0q})",
		Hint:   "check that it is plugged in and has no faults, then try again",
		Status: Failed,
	},
	"file/too-large": {
		Text:   "it is larger than the limit of {0} KiB",
		Status: Failed,
	},
	"request/too-large": {
		Text:   "it is larger than the limit of {0} MiB",
		Hint:   "send less at once",
		Status: Usage,
	},
	"record/action-too-long": {
		Text:   "this is too long to save ({0} bytes; the limit is {1})",
		Hint:   "shorten it",
		Status: Usage,
	},
	"keys/keyring-silent": {
		Text:   "it was not unlocked within {0 second seconds}",
		Status: Failed,
	},
	"bundle/invitation-expired": {
		Text: "{0} wants to join, but the invitation has expired",
		Hint: "approve the request anyway, or send a new invitation",
	},
	"bundle/invitation-not-here": {
		Text: "this join request uses an invitation that this computer had not received",
		Hint: "sync with the person who sent the invitation, then import the request again",
	},
	"node/repeat-upload": {
		Text:   "Coop stopped while it was reading the file",
		Hint:   "start Coop and try again. Nothing is imported twice",
		Status: Unavailable,
	},
	"node/resume-upload": {
		Text:   "Coop stopped responding while it was reading the file",
		Hint:   "resume or end the process whose number is in {0}, then try again. Nothing is imported twice",
		Status: Unavailable,
	},
}
