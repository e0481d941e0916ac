package words

// shiftWording has the messages about work shifts.
var shiftWording = wording{
	messages: Table{
		"shift/title":  {Text: "the title must have 1 to {0} characters", Status: Usage},
		"shift/points": {Text: "a shift can count at most {0} points", Status: Usage},
		"shift/places": {Text: "a shift must have 1 to {0} places", Status: Usage},
		"shift/slots":  {Text: "a shift must have 1 to {0} dates", Status: Usage},
		"shift/times": {
			Text:   "each date must end after it starts, and follow the one before it",
			Status: Usage,
		},
		"shift/start": {
			Text:   "{0q} isn't a date with a time",
			Hint:   "write it like 2027-01-05 16:00",
			Status: Usage,
		},
		"shift/end": {
			Text:   "the end time {0q} isn't a time of day",
			Hint:   "write it like 18:00",
			Status: Usage,
		},
		"shift/day":       {Text: "{0q} isn't a date", Hint: "write it like 2027-01-31", Status: Usage},
		"shift/attendees": {Text: "at most {0} different people can attend one date", Status: Usage},
		"shift/none":      {Text: "no shift has the ID {0q}", Status: NotFound},
		"shift/no-slot": {
			Text:   "this shift has no date number {0}",
			Hint:   "choose 1 to {1}",
			Status: NotFound,
		},
		"shift/which-date": {
			Text:   "the shift {0} has {1} dates",
			Hint:   "choose one with --date; to list them: coop shift show {0#}",
			Status: Usage,
		},
		"shift/by-guest":      {Text: "only members can plan shifts"},
		"shift/not-organizer": {Text: "only the organizer, {0}, can do this"},
		"shift/cancelled":     {Text: "this date was cancelled"},
		"shift/over":          {Text: "this shift is over"},
		"shift/not-begun": {
			Text: "the shift {0} has not started yet",
			Hint: "confirm attendance afterwards",
		},
		"shift/signed-up":     {Text: "you have already signed up for this date"},
		"shift/not-signed-up": {Text: "you have not signed up for this date"},
		"shift/full":          {Text: "the waiting list for this date is full"},
		"shift/many-sign-ups": {
			Text: "you have already signed up for {0} dates",
			Hint: "withdraw from some first",
		},
		"shift/own-attendance": {
			Text: "you can't confirm your own attendance",
			Hint: "confirm the others, and one of them can then confirm yours",
		},
		"shift/confirmed": {Text: "this attendance is already confirmed"},
		"shift/bylaws":    {Text: "work shifts"},
		"shift/target": {
			Text: "points expected of each member in a period",
			Hint: "0 means that there is no target.",
		},
		"task/shift-soon":       {Text: "your shift {0} starts {1}"},
		"task/shift-attendance": {Text: "confirm who attended {0} {1}"},
		"task/shift-organizer":  {Text: "did {2} attend {0} {1}?"},
		"news/shift-open":       {Text: "{0} planned the shift {1}"},
		"news/shift-cancelled":  {Text: "your shift {0} {1} was cancelled"},
		"news/shift-place":      {Text: "a place became free, so you now have the shift {0} {1}"},
		"news/shift-waiting":    {Text: "{2} got the last place in {0} {1}, so you are on the waiting list"},
		"record/shift-open":     {Text: "planned the shift {0q}"},
		"record/shift-join":     {Text: "signed up for date {1} of {0}"},
		"record/shift-leave":    {Text: "withdrew from date {1} of {0}"},
		"record/shift-cancel":   {Text: "cancelled date {1} of {0}"},
		"record/shift-confirm":  {Text: "confirmed attendance for date {1} of {0}"},
	},
	pageHints: map[string]string{
		"shift/which-date": "choose one of them",
	},
}
