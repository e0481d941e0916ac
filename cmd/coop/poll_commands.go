package main

import "github.com/spf13/cobra"

// addPollCommands adds the commands for polls.
func addPollCommands(t *terminal, root *cobra.Command) {
	root.AddCommand(tallyCmd(t))
}
