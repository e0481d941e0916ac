package desk

// pollTopic is the [topic] of polls.
type pollTopic struct{ noTopic }
