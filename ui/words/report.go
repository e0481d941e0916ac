package words

// reportWording has the messages about reports and exports.
var reportWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
