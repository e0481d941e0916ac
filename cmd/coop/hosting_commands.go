package main

import "github.com/spf13/cobra"

// addHostingCommands adds the commands for the always-on node.
func addHostingCommands(t *terminal, root *cobra.Command) {}
