package computer

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

func doctorCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "doctor", Short: "Check this installation for problems", Args: cli.Args(cobra.NoArgs),
		Long: `Checks the network, the port, local discovery, connections to other members and the
clock, and suggests a fix for each problem.

It also checks changed listings and drafts for consistency, which Coop otherwise does once
a day. The first check can take a while.`,
		RunE: func(c *cobra.Command, _ []string) error {
			var out computerapi.DoctorResponse
			err := t.WithClient(c.Context(), func(ctx context.Context, c *api.Client) (err error) {
				defer cli.ReportPeriodically(ctx, func(ctx context.Context) { noteCheckProgress(t, ctx, c) })()
				out, err = api.Call(ctx, c, computerapi.DoctorRoute, api.Nothing{})
				return err
			})
			if err != nil {
				return err
			}
			return t.PrintResult(out, func() { printChecks(t, out) })
		},
	}
}

// noteCheckProgress says how far the health checks have come.
func noteCheckProgress(t *cli.Terminal, ctx context.Context, c *api.Client) {
	switch p, err := api.Call(ctx, c, computerapi.DoctorProgressRoute, api.Nothing{}); {
	case ctx.Err() != nil:
	case err == nil && p.Records > 0:
		t.Note("  checked %d of %d records. If you stop now, the next check continues from here", p.Checked, p.Records)
	default:
		t.Note("  still checking")
	}
}

func printChecks(t *cli.Terminal, out computerapi.DoctorResponse) {
	marks := map[string]string{api.CheckWell: "✓", api.CheckIll: "✗", api.CheckUnknown: "?"}
	for _, c := range out.Checks {
		fmt.Fprintf(t.Out, "%s %s: %s\n", marks[c.State], t.Cell(c.Name), cli.Line(c.Says.Text))
		if c.Says.Hint != "" {
			t.Note("  next: %s", c.Says.Hint)
		}
	}
}

// doctorWords are the words on screen for the health checks.
var doctorWords = cli.WordTable{
	"documents": cli.Msg("documents"),
	"home":      cli.Msg("data folder"),
	"network":   cli.Msg("network"),
	"from-home": cli.Msg("sync from home"),
	"router":    cli.Msg("router"),
	"relay":     cli.Msg("relay"),
	"store":     cli.Msg("database"),
	"host":      cli.Msg("always-on node"),
	"upkeep":    cli.Msg("server upkeep"),
	"app":       cli.Msg("phone app"),
	"link":      cli.Msg("connection"),
	"backlog":   cli.Msg("sync progress"),
	"others":    cli.Msg("other devices"),
	"clock":     cli.Msg("clock"),
	"version":   cli.Msg("version"),
}
