package oracle

// bound has nothing to bound: Automerge has no library for Windows.
func bound() error { return nil }
