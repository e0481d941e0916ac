package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

func exportBeleniosCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "belenios ID FILE", Short: "Export a secret ballot for an independent recount",
		Args: args(cobra.ExactArgs(2)),
		Long: `Writes a tar file with the encrypted votes, their proofs and the totals, without names.
Check it with belenios-tool 3.0, using all the steps in the example. To check who was allowed
to vote, use "coop export decision" and "coop verify".

` + newFileHelp,
		Example: `  coop export belenios 7fq2 poll.tar
  tar -xf poll.tar
  ls ballots/*.json | xargs -n 1 belenios-tool election verify-ballot --dir ballots --ballot
  belenios-tool election compute-encrypted-tally --dir election | head -n 1 | cmp - sum.json
  belenios-tool election verify --dir election`,
		RunE: func(c *cobra.Command, a []string) error {
			file, err := callRoute(t, c.Context(), api.BeleniosR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.export(a[1], file.Archive)
		},
	}
}

// printSecretAudit prints what "coop verify" adds for a secret poll. It does nothing if a is nil.
func printSecretAudit(t *terminal, a *api.SecretAudit) {
	if a == nil {
		return
	}
	say := func(text string) { fmt.Fprintln(t.out, line(text)) }
	fmt.Fprintln(t.out)
	say(t.tr("Trustees: %s. Counting needs %d of them.", joinNames(a.Trustees), a.Threshold))
	if len(a.FalseShares) > 0 {
		say("! " + t.tr("Ignored an invalid part of the count from %s.", joinNames(a.FalseShares)))
	}
	if len(a.Totals) == 0 {
		say(t.tr("This file has no confirmed count of the secret votes."))
	} else {
		say(t.tr("Counted by %s. The proofs of the key, the counted votes and the totals are valid.",
			joinNames(a.DecryptedBy)))
		say(t.tr("Totals as Belenios lists them: %s", fmt.Sprint(a.Totals)))
	}
	if len(a.Ballots) > 0 {
		say(t.tr("Tracking codes of the %d votes that count:", len(a.Ballots)))
	}
	for _, b := range a.Ballots {
		fmt.Fprintf(t.out, "  %s  %s\n", b.Code, line(b.Voter.Name))
	}
}
