package words

// repairWording has the messages about damaged data.
var repairWording = wording{
	messages:  Table{},
	pageHints: map[string]string{},
}
