package words

// bankWording has the messages about bank and cash accounts.
var bankWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
