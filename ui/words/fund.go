package words

// fundWording has the messages about funds and expenses.
var fundWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
