package computer

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/people"
	"coop/node/service/computer"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/api/peopleapi"
)

func deviceCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "device", Short: "Manage your devices",
		Aliases: []string{"devices"},
	}
	invite := &cobra.Command{
		Use: "invite", Short: "Create a code to add another device of yours", Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			next := t.Tr("on your other device, run this and paste the code: coop join - --as DEVICE-NAME")
			return people.CreateInvitation(t, c, peopleapi.InviteRequest{Device: true}, next)
		},
	}
	list := cli.ListCmd(t, computerapi.DevicesRoute, printDevices, &cobra.Command{
		Use: "list", Short: "List your devices", Aliases: []string{"ls"},
	}, nil)
	c.AddCommand(invite, list, deviceRevokeCmd(t), deviceSeatCmd(t), deviceTrustCmd(t))
	return c
}

func printDevices(t *cli.Terminal, out computerapi.DevicesResponse) {
	var rows [][]string
	for _, d := range out.Devices {
		teller, here := "", ""
		if d.Teller {
			teller = t.Cell("keeps the minutes")
		}
		if d.Here {
			here = t.Tr("this computer")
		}
		rows = append(rows, []string{cli.Line(d.Name), t.Cell(d.State), teller, here})
	}
	t.PrintTable([]string{"NAME", "STATUS", "", ""}, rows)
}

func deviceTrustCmd(t *cli.Terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "trust --yes", Short: "Resume using a data folder that was copied or moved", Args: cli.Args(cobra.NoArgs),
		Long: `If the data folder was copied, moved or replaced by an older copy, Coop stops signing
changes. Use this command to confirm that no other copy is in use or ever will be. If two
copies sign changes, the co-op blocks this device, including both copies.

If another computer has wrongly reported that this one was removed, the command overrules
that report instead.`,
		RunE: func(c *cobra.Command, _ []string) error {
			if !yes {
				return cli.WithHint(
					cli.UsageError("if another copy of this data folder is also used, both copies will be blocked"),
					"if this is the only copy in use, add --yes")
			}
			return t.CallAndConfirm(c.Context(), computerapi.TrustHomeRoute, "this computer can sign changes again")
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "confirm that no other copy of this data folder is in use")
	return c
}

func deviceRevokeCmd(t *cli.Terminal) *cobra.Command {
	var cmd computer.RevokeDevice
	var words string
	c := &cobra.Command{
		Use: "remove NAME [--seat-to OTHER] [--yes]", Short: "Remove a lost or stolen device",
		ValidArgsFunction: t.CompleteWith(completeDevices),
		SuggestFor:        []string{"revoke"},
		Args:              cli.Args(cobra.ExactArgs(1)),
		Long: `Removes one of your devices. Anything it signs afterwards has no effect. This cannot be
undone.

Changes that it has not delivered are lost, and its pending payments and votes may not
count. If you still have it, let it sync before you remove it.

If the device is a teller, use --seat-to to move that role to another of your devices.
Unless you run the command on the teller itself, this requires your recovery phrase.`,
		Example: "coop device remove laptop --seat-to desktop --words -",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if cmd.Words, err = readRecoveryPhrase(t, words); err != nil {
				return err
			}
			cmd.Device = a[0]
			done := t.Tr("removed %s", cmd.Device)
			if cmd.SeatTo != "" {
				done = t.Tr("removed %s and made %s a teller", cmd.Device, cmd.SeatTo)
			}
			if err = t.Sign(c.Context(), cmd, done); err == nil {
				t.Note("! its pending payments and votes may not count. To see those that were delivered: coop status")
			}
			return err
		},
	}
	c.Flags().StringVar(&cmd.SeatTo, "seat-to", "", "your device that takes over as teller")
	c.Flags().BoolVar(&cmd.Here, "yes", false, "confirm that you want to remove the computer you are using")
	phraseFlag(c, &words)
	return c
}

func deviceSeatCmd(t *cli.Terminal) *cobra.Command {
	var words string
	c := &cobra.Command{
		Use: "seat NAME", Short: "Move your teller role to another of your devices", Args: cli.Args(cobra.ExactArgs(1)),
		ValidArgsFunction: t.CompleteWith(completeDevices),
		Long: `Makes another of your devices confirm payments and votes instead of the current one.
Unless you run the command on the teller itself, this requires your recovery phrase.`,
		RunE: func(c *cobra.Command, a []string) error {
			phrase, err := readRecoveryPhrase(t, words)
			if err != nil {
				return err
			}
			return t.Sign(c.Context(), computer.PassSeat{To: a[0], Words: phrase}, t.Tr("made %s a teller", a[0]))
		},
	}
	phraseFlag(c, &words)
	return c
}

func deviceNameFlag(c *cobra.Command, name *string) {
	c.Flags().StringVar(name, "device", "",
		"name for this device, which everyone in the co-op sees (default: computer)")
}

// deviceWords are the words on screen for devices.
var deviceWords = cli.WordTable{
	"keeps the minutes": cli.Msg("teller"),
	"in use":            cli.Msg("in use"),
	"revoked":           cli.Msg("removed"),
	"forked":            cli.Msg("blocked"),
}

func completeDevices(t *cli.Terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := cli.CallRoute(t, ctx, computerapi.DevicesRoute, api.Nothing{})
	for _, d := range all.Devices {
		out = append(out, cli.Line(d.Name))
	}
	return out, err
}
