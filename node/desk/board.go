package desk

// boardTopic is the [topic] for boards and committees.
type boardTopic struct{ noTopic }
