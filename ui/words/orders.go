package words

// orderWording has the messages about collective orders.
var orderWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
