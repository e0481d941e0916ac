package desk

// meetingTopic is the [topic] of meetings.
type meetingTopic struct{ noTopic }
