package main

import "github.com/spf13/cobra"

// addOrderCommands adds the commands for collective orders.
func addOrderCommands(t *terminal, root *cobra.Command) {}
