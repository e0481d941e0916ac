package main

import "github.com/spf13/cobra"

// addReportCommands adds the commands for reports and exports.
func addReportCommands(t *terminal, root *cobra.Command) {}
