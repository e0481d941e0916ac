package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/node/oracle"
	"coop/ui/api"
)

func doctorCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "doctor", Short: "Check this installation for problems", GroupID: "node", Args: args(cobra.NoArgs),
		Long: `Checks the network, the port, local discovery, connections to other members and the
clock, and suggests a fix for each problem.

It also checks changed listings and drafts for consistency, which Coop otherwise does once
a day. The first check can take a while.`,
		RunE: func(c *cobra.Command, _ []string) error {
			var out api.DoctorA
			err := t.withClient(c.Context(), func(ctx context.Context, c *api.Client) (err error) {
				defer reportPeriodically(ctx, func(ctx context.Context) { noteCheckProgress(t, ctx, c) })()
				out, err = api.Ask(ctx, c, api.DoctorR, api.Nothing{})
				return err
			})
			if err != nil {
				return err
			}
			return t.printResult(out, func() { printChecks(t, out) })
		},
	}
}

// noteCheckProgress says how far the health checks have come.
func noteCheckProgress(t *terminal, ctx context.Context, c *api.Client) {
	switch p, err := api.Ask(ctx, c, api.DoctorProgressR, api.Nothing{}); {
	case ctx.Err() != nil:
	case err == nil && p.Records > 0:
		t.note("  checked %d of %d records. If you stop now, the next check continues from here", p.Checked, p.Records)
	default:
		t.note("  still checking")
	}
}

func printChecks(t *terminal, out api.DoctorA) {
	marks := map[string]string{api.CheckWell: "✓", api.CheckIll: "✗", api.CheckUnknown: "?"}
	for _, c := range out.Checks {
		fmt.Fprintf(t.out, "%s %s: %s\n", marks[c.State], t.cell(c.Name), line(c.Says.Text))
		if c.Says.Hint != "" {
			t.note("  next: %s", c.Says.Hint)
		}
	}
}

// automergeCommand is the hidden command with which a node runs Automerge in a child process, so that a crash there
// does not stop the node.
const automergeCommand = "automerge"

func automergeCmd() *cobra.Command {
	return &cobra.Command{
		Use: automergeCommand, Short: "Run the consistency check (for internal use)", Hidden: true,
		Args: args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error { return oracle.Main() },
	}
}

// doctorWords are the [screenWords] for the health checks.
var doctorWords = wordTable{
	"documents": msg("documents"),
	"home":      msg("data folder"),
	"network":   msg("network"),
	"store":     msg("database"),
	"host":      msg("always-on node"),
	"app":       msg("phone app"),
	"others":    msg("other devices"),
	"clock":     msg("clock"),
}
