package main

import "github.com/spf13/cobra"

// addBankCommands adds the commands for bank and cash accounts.
func addBankCommands(t *terminal, root *cobra.Command) {}
