package words

// moveinWording has the messages about imports from other programs.
var moveinWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
