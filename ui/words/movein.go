package words

// Hints that several messages about exports share.
const (
	exportAgain   = "export the file again, and import it unchanged"
	correctExport = "correct the cell, or export the file again"
)

// moveinWording has the messages about imports from other programs.
var moveinWording = wording{
	messages: Table{
		"cause/opening": {Text: "balance from the previous program"},
		"does/balances": {Text: "carry over {0 balance balances} from {1q}, which changes the treasury by {2}"},
		"movein/bad-cell": {
			Text:   "{0q} is not a valid value for the column {1q}",
			Hint:   correctExport,
			Status: Usage,
		},
		"movein/bad-line": {
			Text:   "this line is not a complete Loomio record",
			Hint:   exportAgain,
			Status: Usage,
		},
		"movein/columns": {Text: "these columns are not carried over: {0}"},
		"movein/differs": {
			Text: "an earlier import has {0} for this account, so the file's {1} is not carried over",
		},
		"movein/empty-cell": {Text: "the column {0q} is empty", Hint: correctExport, Status: Usage},
		"movein/incomplete": {Text: "a transfer with the status {0q} is not carried over"},
		"movein/large": {
			Text:   "the export is larger than {0} MiB",
			Hint:   "from a Loomio export, remove the lines with notifications and comments",
			Status: Usage,
		},
		"movein/no-key": {
			Text:   "the file has no account {0q}",
			Hint:   "use a code or member number from the preview",
			Status: Usage,
		},
		"movein/not-foodsoft": {
			Text:   "this is not a list of order groups or articles from Foodsoft",
			Hint:   exportAgain,
			Status: Usage,
		},
		"movein/not-komunitin": {
			Text:   "this is not a list of accounts or transfers from Komunitin",
			Hint:   exportAgain,
			Status: Usage,
		},
		"movein/not-loomio": {
			Text:   "this is not a JSON export from Loomio",
			Hint:   "export the group's data as JSON",
			Status: Usage,
		},
		"movein/not-timeoverflow": {
			Text:   "this is not a report of members, transfers, offers or requests from TimeOverflow",
			Hint:   exportAgain,
			Status: Usage,
		},
		"movein/poll-open": {
			Text: "the poll {0q} is not carried over, because it is still open or was deleted",
		},
		"movein/poll-private": {
			Text: "the poll {0q} is not carried over, because it was not visible to the whole group",
		},
		"movein/repeated": {
			Text:   "{0q} is already in row {1}",
			Hint:   "delete one of the two rows",
			Status: Usage,
		},
		"movein/rounded":   {Text: "{0} is rounded to {1}"},
		"movein/sheets":    {Text: "{0}", Status: Usage},
		"movein/shortened": {Text: "the text of the poll {0q} is too long, and its end is cut off"},
		"movein/source":    {Text: "Coop cannot import from {0q}", Hint: "choose one of {1}", Status: Usage},
		"movein/supplier": {
			Text:   "a list of articles from Foodsoft does not name its supplier",
			Hint:   "give the supplier's name with --supplier",
			Status: Usage,
		},
		"movein/table":       {Text: "records of the table {0q} that are not carried over: {1}"},
		"movein/title":       {Text: "Opening balances from {0}"},
		"movein/title-row":   {Text: "this row is above the headings and is ignored"},
		"movein/unavailable": {Text: "{0q} is not available and is not carried over"},
		"movein/unit": {
			Text:   "the file does not say which of the co-op's currencies it uses: {0}",
			Hint:   "choose the currency with --unit",
			Status: Usage,
		},
		"opening/which-name": {
			Text:   "the name {0q} has several meanings",
			Hint:   "add --assign NAME=WHAT, with one of {1}",
			Status: Usage,
		},
		"opening/no-line": {
			Text:   "the table has no line named {0q}",
			Status: Usage,
		},
		"opening/parts": {
			Text: "the sheet is divided among {0} proposals, and is complete once all have passed",
		},
		"movein/counts-twice": {
			Text: "the books already have {1} for {0} from that time, and this balance is added to it",
			Hint: "leave out what is already recorded, such as an unpaid invoice",
		},
		"movein/beyond-limits": {
			Text: "balances beyond the limits in the bylaws: {0}",
			Hint: "propose higher limits, or these members cannot trade as usual",
		},
		"movein/similar-name": {
			Text: "{0q} is very like {1q}, and gets a separate account. Check that they are two people",
		},
		"movein/below-limit": {
			Text: "{0} would have {1} with a credit limit of {2}, and could not pay",
		},
		"movein/above-limit": {
			Text: "{0} would have {1} with a maximum balance of {2}, and could not be paid",
		},
	},
	pageHints: map[string]string{
		"opening/which-name": "choose one in its row",
		"movein/supplier":    "enter the supplier's name, and choose the file again",
		"movein/unit":        "select the currency, and choose the file again",
	},
}
