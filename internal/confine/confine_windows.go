package confine

// Self does nothing, because Automerge has no library for Windows.
func Self() error { return nil }

// Memory does nothing either.
func Memory() {}
