package desk

// fundTopic is the [topic] of funds and expenses.
type fundTopic struct{ noTopic }
