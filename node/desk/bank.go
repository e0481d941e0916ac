package desk

// bankTopic is the [topic] of bank and cash accounts.
type bankTopic struct{ noTopic }
