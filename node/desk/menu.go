package desk

// menuTopic is the [topic] for the parts that a co-op uses.
type menuTopic struct{ noTopic }
