package desk

// roomTopic is the [topic] for votes at meetings.
type roomTopic struct{ noTopic }
