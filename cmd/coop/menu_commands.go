package main

import "github.com/spf13/cobra"

// addMenuCommands adds the commands for the parts that a co-op uses.
func addMenuCommands(t *terminal, root *cobra.Command) {}
