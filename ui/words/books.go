package words

// booksWording has the messages about levies, periods and shares.
var booksWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
