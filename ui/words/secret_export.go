package words

// secretExportWording has the sentences about recounting secret ballots.
var secretExportWording = wording{
	messages: Table{
		"secret/not-counted": {
			Text:   "this export is only for secret ballots that the trustees have counted",
			Status: Usage,
		},
	},
}
