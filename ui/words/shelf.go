package words

// shelfWording has the messages about the shop shelf.
var shelfWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
