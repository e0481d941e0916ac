package main

import "github.com/spf13/cobra"

// addShiftCommands adds the commands for work shifts.
func addShiftCommands(t *terminal, root *cobra.Command) {}
