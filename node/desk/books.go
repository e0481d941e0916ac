package desk

// booksTopic is the [topic] of levies, periods and shares.
type booksTopic struct{ noTopic }
