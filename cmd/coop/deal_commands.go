package main

import "github.com/spf13/cobra"

// addDealCommands adds the commands for deals.
func addDealCommands(t *terminal, root *cobra.Command) {}
