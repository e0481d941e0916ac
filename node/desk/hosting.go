package desk

// hostingTopic is the [topic] for the always-on node.
type hostingTopic struct{ noTopic }
