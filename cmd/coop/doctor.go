package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/node/oracle"
	"coop/ui/api"
)

func doctorCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "doctor", Short: "Look whether all is well with this node", GroupID: "node", Args: args(cobra.NoArgs),
		Long: `Says in words what is wrong, and what to do: no link to a network, a port that is taken, a
network that filters multicast, nobody to reach, a clock that is off.

It also compares what listings and texts say with what Automerge makes of the same records,
as far as they changed since the last time. A node does that once a day, by another process
whose end would harm nothing. The first time takes a while.`,
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.DoctorR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.checked(out) })
		},
	}
}

func (t *terminal) checked(out api.DoctorA) {
	marks := map[string]string{api.CheckWell: "✓", api.CheckIll: "✗", api.CheckUnknown: "?"}
	for _, c := range out.Checks {
		fmt.Fprintf(t.out, "%s %s: %s\n", marks[c.State], c.Name, line(c.Says.Text))
		if c.Says.Hint != "" {
			t.note("  next: %s", c.Says.Hint)
		}
	}
}

// automergeCommand is how the program calls itself, to run Automerge where its end hurts nobody.
const automergeCommand = "automerge"

func automergeCmd() *cobra.Command {
	return &cobra.Command{
		Use: automergeCommand, Short: "Build documents for a node, which calls this itself", Hidden: true,
		Args: args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error { return oracle.Main() },
	}
}
