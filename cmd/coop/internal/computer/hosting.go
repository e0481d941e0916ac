package computer

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/cmd/internal/hosting"
	"coop/crdt/reason"
	"coop/node/service/computer"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// addHostingCommands adds the commands for the always-on node.
func addHostingCommands(t *cli.Terminal, root *cobra.Command) {
	c := hostCmd(t)
	c.AddCommand(
		hostAddCmd(t),
		cli.QueryCmd(t, computerapi.HostRoute, printHost, &cobra.Command{
			Use: "show", Short: "Show the always-on node and what it could do",
		}, nil),
		&cobra.Command{
			Use: "remove", Short: "Propose removing the always-on node", Args: cli.Args(cobra.NoArgs),
			RunE: func(c *cobra.Command, _ []string) error {
				cmd := computer.RemoveHost{Title: t.Tr("Remove the always-on node")}
				return t.Sign(c.Context(), cmd, "proposal opened", shared.VoteHint)
			},
		},
		&cobra.Command{
			Use: "uninstall", Short: "Stop and remove the always-on node's system service",
			Args: cli.Args(cobra.NoArgs),
			RunE: func(c *cobra.Command, _ []string) error {
				if err := hosting.RemoveService(c.Context()); err != nil {
					return err
				}
				return t.PrintResult(api.Nothing{}, func() {
					t.Note("✓ the service is no longer installed. Its data folder was kept")
				})
			},
		},
	)
	root.AddCommand(c)
}

func hostAddCmd(t *cli.Terminal) *cobra.Command {
	var cmd computer.AddHost
	var yes bool
	c := &cobra.Command{
		Use: "add NAME", Short: "Connect to a new always-on node and propose it to the members",
		Example: "coop host add coop.example.org --teller", Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error { return addHost(t, c.Context(), a[0], cmd, yes) },
	}
	c.Flags().BoolVar(&cmd.Teller, "teller", false, "also make it a teller")
	c.Flags().BoolVar(&cmd.App, "app", false, "also make it the address of the phone app")
	c.Flags().BoolVar(&yes, "yes", false, "don't ask whether the verification code matches")
	return c
}

func addHost(t *cli.Terminal, ctx context.Context, name string, cmd computer.AddHost, yes bool) error {
	found, err := cli.CallRoute(t, ctx, computerapi.ConnectHostRoute, computerapi.ConnectHostRequest{Name: name})
	if err != nil {
		return err
	}
	if cmd.App && !found.App {
		return reason.New("host/no-app", found.Name)
	}
	t.Note("  verification code: %s", found.Code)
	if !yes {
		err := t.Confirm(cli.Msg("Did the node print the same four words?"),
			cli.Msg("compare the verification code first"), false)
		if err != nil {
			return err
		}
	}
	cmd.Name, cmd.Device, cmd.Title = found.Name, found.Device.String(), t.Tr("Set up the always-on node")
	return t.Sign(ctx, cmd, "proposal opened", shared.VoteHint)
}

func printHost(t *cli.Terminal, h computerapi.HostResponse) {
	switch {
	case h.Name == "":
		t.Warn(&t.Localize(reason.New("host/none")).Localized)
	case h.Connected:
		fmt.Fprintln(t.Out, h.Name)
		t.Note("✓ connected to the node")
	default:
		fmt.Fprintln(t.Out, h.Name)
		t.Note("! not connected to the node. To find out why: coop doctor")
	}
	for _, power := range h.Powers {
		t.PrintFields("warning", cli.Line(power.Text))
	}
	t.Warn(h.AppDiffers)
	for _, fault := range h.Faults {
		t.Warn(fault)
	}
	if h.Proposal != nil {
		t.Note("  next: %s", "coop proposal show "+h.Proposal.Short())
	}
}
