package main

import "github.com/spf13/cobra"

// addFundCommands adds the commands for funds and expenses.
func addFundCommands(t *terminal, root *cobra.Command) {}
