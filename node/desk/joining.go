package desk

// joiningTopic is the [topic] of agreements, admission and suspension.
type joiningTopic struct{ noTopic }
