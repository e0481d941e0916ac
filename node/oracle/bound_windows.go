package oracle

// bound does nothing, because Automerge has no library for Windows.
func bound() error { return nil }
