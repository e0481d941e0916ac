package desk

// orderTopic is the [topic] of collective orders.
type orderTopic struct{ noTopic }
