package cli

import (
	"context"
	"strings"

	"github.com/spf13/cobra"
)

// CompleteWith returns a function that completes a command's arguments from the given candidates.
func (t *Terminal) CompleteWith(
	candidates func(*Terminal, context.Context) ([]cobra.Completion, error),
) cobra.CompletionFunc {
	return func(c *cobra.Command, before []string, _ string) (all []cobra.Completion, _ cobra.ShellCompDirective) {
		if len(before) == 0 || strings.Contains(c.Use, "…") {
			all, _ = candidates(t, c.Context()) // a shell has no place to show an error
		}
		return all, cobra.ShellCompDirectiveNoFileComp
	}
}
