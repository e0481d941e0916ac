package desk

// helperTopic is the [topic] for acting for someone else.
type helperTopic struct{ noTopic }
