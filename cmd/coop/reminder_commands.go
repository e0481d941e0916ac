package main

import "github.com/spf13/cobra"

// addReminderCommands adds the commands for reminders outside the app.
func addReminderCommands(t *terminal, root *cobra.Command) {}
