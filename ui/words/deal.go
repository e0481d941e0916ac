package words

// dealWording has the messages about deals.
var dealWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
