package main

import "github.com/spf13/cobra"

// addBoardCommands adds the commands for boards and committees.
func addBoardCommands(t *terminal, root *cobra.Command) {}
