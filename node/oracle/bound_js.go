package oracle

// bound does nothing, because a browser starts no child process.
func bound() error { return nil }
