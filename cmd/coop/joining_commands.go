package main

import "github.com/spf13/cobra"

// addJoiningCommands adds the commands for agreements, admission and suspension.
func addJoiningCommands(t *terminal, root *cobra.Command) {}
