package main

import "github.com/spf13/cobra"

// addMoveinCommands adds the commands for imports from other programs.
func addMoveinCommands(t *terminal, root *cobra.Command) {}
