package desk

// dealTopic is the [topic] of deals.
type dealTopic struct{ noTopic }
