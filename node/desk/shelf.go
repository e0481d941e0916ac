package desk

// shelfTopic is the [topic] of the shop shelf.
type shelfTopic struct{ noTopic }
