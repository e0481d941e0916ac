package main

import "github.com/spf13/cobra"

// addRoomCommands adds the commands for votes at meetings.
func addRoomCommands(t *terminal, root *cobra.Command) {}
