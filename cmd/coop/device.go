package main

import (
	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func deviceCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "device", Short: "Manage your devices", GroupID: "people", Aliases: []string{"devices"}}
	invite := &cobra.Command{
		Use: "invite", Short: "Create a code to add another device of yours", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			next := t.tr("on your other device, run this and paste the code: coop join - --as DEVICE-NAME")
			return t.invite(c, api.InviteQ{Device: true}, next)
		},
	}
	list := &cobra.Command{
		Use: "list", Short: "List your devices", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.DevicesR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printDevices(out.Devices) })
		},
	}
	c.AddCommand(invite, list, deviceRevokeCmd(t), deviceSeatCmd(t), deviceTrustCmd(t))
	return c
}

func (t *terminal) printDevices(all []api.Device) {
	var rows [][]string
	for _, d := range all {
		teller, here := "", ""
		if d.Teller {
			teller = t.cell("keeps the minutes")
		}
		if d.Here {
			here = t.tr("this computer")
		}
		rows = append(rows, []string{line(d.Name), t.cell(d.State), teller, here})
	}
	t.table([]string{"NAME", "STATUS", "", ""}, rows)
}

func deviceTrustCmd(t *terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "trust --yes", Short: "Resume using a data folder that was copied or moved", Args: args(cobra.NoArgs),
		Long: `If the data folder was copied, moved or replaced by an older copy, Coop stops signing
changes. Use this command to confirm that no other copy is in use or ever will be. If two
copies sign changes, the co-op blocks this device, including both copies.`,
		RunE: func(c *cobra.Command, _ []string) error {
			if !yes {
				return hinted(usage("if another copy of this data folder is also used, both copies will be blocked"),
					"if this is the only copy in use, add --yes")
			}
			return t.tell(c.Context(), api.TrustHomeR, "this computer can sign changes again")
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "confirm that no other copy of this data folder is in use")
	return c
}

func deviceRevokeCmd(t *terminal) *cobra.Command {
	var w wish.RevokeDevice
	var words string
	c := &cobra.Command{
		Use: "revoke NAME [--seat-to OTHER] [--yes]", Short: "Remove a lost or stolen device",
		Args: args(cobra.ExactArgs(1)),
		Long: `Removes one of your devices. Anything it signs afterwards has no effect. This cannot be
undone.

If the device is a teller, use --seat-to to move that role to another of your devices.
Unless you run the command on the teller itself, this requires your recovery phrase.`,
		Example: "coop device revoke laptop --seat-to desktop --words -",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if w.Words, err = t.wordsFrom(words); err != nil {
				return err
			}
			w.Device = a[0]
			done := t.tr("removed %s", w.Device)
			if w.SeatTo != "" {
				done = t.tr("removed %s and made %s a teller", w.Device, w.SeatTo)
			}
			return t.make(c.Context(), w, done)
		},
	}
	c.Flags().StringVar(&w.SeatTo, "seat-to", "", "your device that takes over as teller")
	c.Flags().BoolVar(&w.Here, "yes", false, "confirm that you want to remove the computer you are using")
	wordsFlag(c, &words)
	return c
}

func deviceSeatCmd(t *terminal) *cobra.Command {
	var words string
	c := &cobra.Command{
		Use: "seat NAME", Short: "Move your teller role to another of your devices", Args: args(cobra.ExactArgs(1)),
		Long: `Makes another of your devices confirm payments and votes instead of the current one.
Unless you run the command on the teller itself, this requires your recovery phrase.`,
		RunE: func(c *cobra.Command, a []string) error {
			phrase, err := t.wordsFrom(words)
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.PassSeat{To: a[0], Words: phrase}, t.tr("made %s a teller", a[0]))
		},
	}
	wordsFlag(c, &words)
	return c
}

func deviceNameFlag(c *cobra.Command, name *string) {
	c.Flags().StringVar(name, "device", "", "name for this device (default: its host name)")
}
