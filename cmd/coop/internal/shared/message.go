package shared

import "github.com/spf13/cobra"

// MessageFlag adds the private counterpart of --note to a command for a payment or a deal.
func MessageFlag(c *cobra.Command, message *string) {
	c.Flags().StringVar(message, "message", "", "a private note, which only both parties and their helpers can read")
}
