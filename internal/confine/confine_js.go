package confine

// Self does nothing, because a browser starts no child process.
func Self() error { return nil }

// Memory does nothing either.
func Memory() {}
