package words

// hoursWording has the sentences about hours worked, and dividends by them.
var hoursWording = wording{
	messages: Table{
		"hours/none":  {Text: "no entry of hours has the ID {0q}", Status: NotFound},
		"hours/count": {Text: "choose 1 to {0} entries at a time", Status: Usage},
		"hours/day":   {Text: "the date must be between 1970 and 2199", Status: Usage},
		"hours/days":  {Text: "enter two dates such as 2027-01-31, the earlier one first", Status: Usage},
		"hours/range": {
			Text:   "an entry must be between one minute and 24 hours",
			Hint:   "record each day separately",
			Status: Usage,
		},
		"hours/unreadable": {
			Text: "{0q} is not a clear length of time", Hint: "enter hours and minutes, such as 7:30", Status: Usage,
		},
		"hours/unchanged": {
			Text: "this changes nothing", Hint: "enter the correct hours, date or note", Status: Usage,
		},
		"hours/none-selected": {Text: "no hours are selected", Status: Usage},
		"hours/full-day": {
			Text: "{0} would have more than 24 hours or {2} entries on {1}",
			Hint: "correct the other entries of that day first",
		},
		"hours/many-waiting": {
			Text: "{0} of your entries are already waiting", Hint: "ask a treasurer to confirm them",
		},
		"hours/not-member": {
			Text: "only members have hours, and {0} is not a member",
			Hint: "propose them as a member; for probation, use a class without a vote",
		},
		"hours/not-confirmer": {Text: "you can't confirm or change the hours of {0}", Hint: "ask a treasurer"},
		"hours/own":           {Text: "you can't confirm your own hours", Hint: "ask a second person"},
		"hours/not-attended":  {Text: "nobody has confirmed that {0} attended this shift"},
		"hours/no-shifts": {
			Text: "there are no shifts to add",
			Hint: "attendance must be confirmed, and a shift must fit into one day's 24 hours",
		},
		"hours/changed": {
			Text: "the hours of {0} were corrected in the meantime", Hint: "check them again",
		},
		"hours/reviewed":       {Text: "these hours were already reviewed or withdrawn"},
		"hours/says-add":       {Text: "records hours worked"},
		"hours/says-correct":   {Text: "corrects hours worked"},
		"hours/says-review":    {Text: "confirms, declines or withdraws hours worked"},
		"hours/news-confirmed": {Text: "{0} confirmed {1} hours of your work"},
		"hours/news-declined":  {Text: "{0} declined {1} hours of your work"},
		"hours/news-corrected": {Text: "{0} corrected an entry of yours to {1} hours on {2}"},
		"hours/news-rejected":  {Text: "the hours that you entered were not saved: {0}"},
		"task/confirm-hours": {
			Text: "confirm {0 entry entries} of hours worked", Hint: "coop hours list --to-confirm",
		},
		"dividend/two-bases": {
			Text: "a dividend is divided by purchases or by hours, not both", Status: Usage,
		},
		"dividend/no-hours": {
			Text: "no member has confirmed hours in periods {0} to {1}",
			Hint: "have the hours confirmed before you start the vote",
		},
		"does/dividend-hours":  {Text: "their hours worked in periods {0} to {1}"},
		"does/dividend-excess": {Text: "{0}, even if that is more than the surplus"},
		"form/basis-hours": {
			Text: "Hours worked", Hint: "Hours that are confirmed after the vote starts don't count.",
		},
		"form/dividend-surplus": {Text: "May it exceed the surplus?"},
		"form/within-surplus":   {Text: "No, only share the surplus"},
		"form/above-surplus":    {Text: "Yes, pay the rest from the co-op's reserves"},
	},
	pageHints: map[string]string{
		"task/confirm-hours": "",
	},
}
