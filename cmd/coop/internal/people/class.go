package people

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/people"
	"coop/ui/api/peopleapi"
)

// addClassCommands adds the commands for classes of member.
func addClassCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "class", Short: "Show the classes of member",
		Long: `Proposals create classes and move people between them. A class is voting or non-voting.
Everyone starts in the class that was created first.`,
		Example: `coop proposal open --title Classes --effect class:Users,voting --effect 'class:Workers,voting,5 euro'
coop proposal open --title Workers --effect class-move:Workers,Bo`,
	}
	c.AddCommand(
		probationCmd(t),
		cli.ListCmd(t, peopleapi.ClassesRoute, printClasses, &cobra.Command{
			Use: "list", Short: "List the classes with their terms and members",
		}, nil),
		cli.SignCmd(t, &cobra.Command{Use: "consent CLASS", Short: "Agree to be moved to a class that has no vote"},
			func(cmd *people.ConsentToClass, in *cli.Inputs) { in.Words(&cmd.Class, 1) },
			"consent recorded; you keep your vote until the members move you"),
		cli.SignCmd[people.WithdrawClassConsent](t, &cobra.Command{
			Use: "withdraw", Short: "Withdraw that consent before you are moved",
		}, nil, "consent withdrawn"),
	)
	root.AddCommand(c)
}

func printClasses(t *cli.Terminal, out peopleapi.ClassesResponse) {
	var rows [][]string
	for _, c := range out.Classes {
		vote := "no"
		if c.Votes {
			vote = "yes"
		}
		rows = append(rows, []string{
			cli.Line(c.Name), t.Cell(vote), t.Number(c.Dues), t.Number(c.Limit), t.Unit(c.Unit),
			cli.JoinNames(c.Members),
		})
	}
	t.PrintTable([]string{"NAME", "VOTE", "DUES", "LIMIT", "CURRENCY", "MEMBERS"}, rows)
	for _, c := range out.Classes {
		if len(c.Consenting) > 0 {
			t.Note("agreed to move to %s: %s", cli.Line(c.Name), cli.JoinNames(c.Consenting))
		}
	}
}
