package main

import "github.com/spf13/cobra"

// addMeetingCommands adds the commands for meetings.
func addMeetingCommands(t *terminal, root *cobra.Command) {}
