package words

// uploadWording has the messages about price list imports.
var uploadWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
