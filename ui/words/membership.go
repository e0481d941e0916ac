package words

// joiningWording has the messages about agreements, admission and suspension.
var joiningWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
