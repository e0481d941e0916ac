package computer

// hideLink does nothing: on Windows, other users cannot read a command line.
func hideLink(string) error { return nil }
