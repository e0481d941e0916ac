package desk

// shiftTopic is the [topic] of work shifts.
type shiftTopic struct{ noTopic }
