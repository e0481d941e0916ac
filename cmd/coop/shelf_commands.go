package main

import "github.com/spf13/cobra"

// addShelfCommands adds the commands for the shop shelf.
func addShelfCommands(t *terminal, root *cobra.Command) {}
