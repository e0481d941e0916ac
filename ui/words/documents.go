package words

// Hints that several messages share.
const (
	continueInCopy = "copy the text into a new one and continue there"
)

// documentMessages has the messages about edits to listings, comments and drafts.
var documentMessages = Table{
	"document/changed-meanwhile": {
		Text:   "it was edited in the meantime, so your change was not saved",
		Hint:   "check the latest version, then try again",
		Status: Refused,
	},
	"document/hollow": {Text: "its content is not on this computer"},
	"document/many-bytes": {
		Text: "this device has reached the limit of {0} bytes of edits to this document",
		Hint: continueInCopy,
	},
	"document/many-characters": {
		Text: "this device has reached the limit of {0} characters added to or deleted from this document",
		Hint: continueInCopy,
	},
	"document/many-edits": {
		Text: "this device has reached the limit of {0} edits to this document",
		Hint: continueInCopy,
	},
	"document/nothing-changed": {Text: "there are no changes to save", Status: Usage},
	"document/unknown":         {Text: "there is no document {0#}", Status: NotFound},
	"document/unknown-schema":  {Text: "there is no document type {0q}"},
	"document/unreadable":      {Text: "its content cannot be read ({0})"},
	"document/unseen":          {Text: "it edits document {0#}, which its author had not received"},
	"field/ends-before":        {Text: "{0} is shorter than the position being edited ({1})"},
	"field/of-another":         {Text: "only the author can change the field {0}"},
	"field/old-keys": {
		Text: "you created this before your access was restored, so you can no longer edit it",
		Hint: "create it again, and ask a moderator to hide the old one",
	},
	"field/other-type": {Text: "the value has the wrong type for the field {0}"},
	"field/too-long":   {Text: "{0} would be too long ({1}; the limit is {2})", Hint: "shorten it", Status: Usage},
	"field/unknown":    {Text: "a {0} has no field {1q}"},
	"version/empty":    {Text: "the version contains no edits"},
	"version/missing": {
		Text: "the version includes edit {0#}, which has not arrived yet",
		Hint: "sync, then try again",
	},
	"version/no-edit": {Text: "the version includes {0#}, which is not an edit of this document"},

	// Automerge files, and the consistency check that compares documents with Automerge.
	"doctor/documents-differ": {
		Text: "{0 document documents} failed the consistency check",
		Hint: "run `coop trouble` for details",
	},
	"doctor/documents-same": {Text: "{0 document documents} changed and passed the consistency check"},
	"doctor/documents-unbuilt": {
		Text: "the consistency check could not run on {0 document documents}",
		Hint: "if this keeps happening, please report it",
	},
	"document/no-automerge": {
		Text: "this build of Coop cannot export {0#} as an Automerge file",
		Hint: "export it with an official release for Linux or macOS",
	},
	"document/not-built": {
		Text:   "exporting {0#} as an Automerge file failed or timed out, so no file was written",
		Hint:   "your data is not affected. If this happens again, please report it",
		Status: Failed,
	},
	"document/other-in-automerge": {
		Text: "{0#} failed the consistency check, so no file was written",
		Hint: "this is a bug in Coop. Please report it",
	},
	"oracle/no-start": {
		Text:   "the consistency check could not start ({0})",
		Hint:   "if you have just updated Coop, restart it",
		Status: Failed,
	},
	"oracle/none": {Text: "this build of Coop does not include the consistency check for documents"},
}
