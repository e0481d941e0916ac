package words

// shiftWording has the messages about work shifts.
var shiftWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
