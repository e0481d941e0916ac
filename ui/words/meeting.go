package words

// meetingWording has the messages about meetings.
var meetingWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
