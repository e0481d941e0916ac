package main

import "github.com/spf13/cobra"

// addClassCommands adds the commands for classes of member.
func addClassCommands(t *terminal, root *cobra.Command) {}
