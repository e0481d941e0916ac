package desk

// classTopic is the [topic] for classes of member.
type classTopic struct{ noTopic }
