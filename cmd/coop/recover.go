package main

import (
	"github.com/spf13/cobra"

	"coop/ui/api"
)

func memberRecoverCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "recover WHO", Short: "Create a recovery invitation for someone who lost all their devices",
		Args: args(cobra.ExactArgs(1)),
		Long: `Creates a code that restores a person's access. With their recovery phrase, they can join
straight away. Without it, their new device sends a recovery request that the members must
vote on. Find it with "coop member waiting", and ask the person to read out the
verification code on their screen before you vote.`,
		Example: "coop member recover Bo",
		RunE: func(c *cobra.Command, a []string) error {
			return t.printInvitation(c, api.InviteQ{Of: a[0]},
				t.tr("with their recovery phrase, they run: coop join - --as DEVICE-NAME --words -"),
				t.tr("without it (the members must vote): coop join - --as %s", line(a[0])),
				t.tr("if it was stolen and they have a spare phrase: coop join - --as %s --spare-words -", line(a[0])))
		},
	}
}
