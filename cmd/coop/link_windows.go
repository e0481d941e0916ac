package main

// hideLink does nothing: other users cannot read a command line here.
func hideLink(string) error { return nil }
