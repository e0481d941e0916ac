package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addClassCommands adds the commands for classes of member.
func addClassCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "class", Short: "Show the classes of member", GroupID: "people",
		Long: `Proposals create classes and move people between them. A class is voting or non-voting.
Everyone starts in the class that was created first.`,
		Example: `coop proposal open --title Classes --effect class:Users,voting --effect 'class:Workers,voting,5 euro'
coop proposal open --title Workers --effect class-move:Workers,Bo`,
	}
	c.AddCommand(
		queryCmd(t, api.ClassesR, printClasses, &cobra.Command{
			Use: "list", Short: "List the classes with their terms and members",
		}, nil),
		signCmd(t, &cobra.Command{Use: "consent CLASS", Short: "Agree to be moved to a class that has no vote"},
			func(w *wish.ConsentToClass, in *inputs) { in.words(&w.Class, 1) },
			"consent recorded; you keep your vote until the members move you"),
		signCmd[wish.WithdrawClassConsent](t, &cobra.Command{
			Use: "withdraw", Short: "Withdraw that consent before you are moved",
		}, nil, "consent withdrawn"),
	)
	root.AddCommand(c)
}

func printClasses(t *terminal, out api.ClassesA) {
	var rows [][]string
	for _, c := range out.Classes {
		vote := "no"
		if c.Votes {
			vote = "yes"
		}
		rows = append(rows, []string{
			line(c.Name), t.cell(vote), t.number(c.Dues), t.number(c.Limit), t.unit(c.Unit), joinNames(c.Members),
		})
	}
	t.printTable([]string{"NAME", "VOTE", "DUES", "LIMIT", "CURRENCY", "MEMBERS"}, rows)
	for _, c := range out.Classes {
		if len(c.Consenting) > 0 {
			t.note("agreed to move to %s: %s", line(c.Name), joinNames(c.Consenting))
		}
	}
}

// printClassResults prints which class decides p, or how each class voted.
func printClassResults(t *terminal, p api.Proposal) {
	if p.Decider != nil {
		t.printFields("class", p.Decider.Class)
	}
	for _, c := range p.ByClass {
		var totals []string
		for _, o := range c.Options {
			if o.Label == "" {
				o.Label = t.word(o.Name)
			}
			totals = append(totals, fmt.Sprintf("%s %d", o.Label, o.Votes))
		}
		t.printFields("class", fmt.Sprintf("%s (%d/%d): %s", c.Class, c.Cast, c.Voters, strings.Join(totals, ", ")))
	}
}
