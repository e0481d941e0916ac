package main

import "github.com/spf13/cobra"

// addHelperCommands adds the commands for acting for someone else.
func addHelperCommands(t *terminal, root *cobra.Command) {}
