package main

import "github.com/spf13/cobra"

func init() { cobra.MousetrapHelpText = "" } // a double click opens the window

// hideLink does nothing: other users cannot read a command line here.
func hideLink(string) error { return nil }
