package words

// pollWording has the messages about polls.
var pollWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
