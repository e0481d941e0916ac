package main

import "github.com/spf13/cobra"

// addBooksCommands adds the commands for levies, periods and shares.
func addBooksCommands(t *terminal, root *cobra.Command) {}
