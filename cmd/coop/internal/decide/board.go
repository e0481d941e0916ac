package decide

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api/decideapi"
)

// addBoardCommands adds the commands for boards and committees.
func addBoardCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "board", Short: "Show boards and committees, and what they decided",
		Long: `A board decides within the powers that the members gave it. Proposals create, renew and
recall it. Its seats are a number, or such as 3+Workers=2 if a class elects some. Its
powers are all, none, or kinds of change joined by +.`,
		Example: `coop proposal open --title Board --effect 'board:Board,5,24,budget+fund,500 euro,5000 euro'
coop proposal open --title Roof --board Board --effect 'budget:Bo,200 euro,roof'`,
	}
	c.AddCommand(
		cli.ListCmd(t, decideapi.BoardsRoute, printBoards, &cobra.Command{
			Use: "list", Short: "List the boards with their members and limits",
		}, nil),
		cli.ListCmd(t, decideapi.BoardDecisionsRoute, printBoardDecisions, &cobra.Command{
			Use: "decisions BOARD", Short: "List a board's proposals, latest first",
		}, func(q *decideapi.BoardDecisionsRequest, in *cli.Inputs) { in.Words(&q.Board, 1) }),
	)
	root.AddCommand(c)
}

func printBoards(t *cli.Terminal, out decideapi.BoardsResponse) {
	var rows [][]string
	for _, b := range out.Boards {
		var roles []string
		for _, g := range b.Groups {
			roles = append(roles, g.Role)
		}
		rows = append(rows, []string{
			cli.Line(b.Name), strconv.Itoa(b.Seats), t.Number(b.Ceiling), t.Number(b.Left), t.Number(b.Total),
			t.Unit(b.Unit), strings.Join(roles, " "), cli.JoinNames(b.Members()), strings.Join(b.PowerKinds(), " "),
		})
	}
	t.PrintTable([]string{"NAME", "SEATS", "LIMIT", "LEFT", "TOTAL", "CURRENCY", "ROLES", "MEMBERS", "POWERS"}, rows)
}

func printBoardDecisions(t *cli.Terminal, out decideapi.ProposalsResponse) {
	var rows [][]string
	for _, p := range out.Proposals {
		rows = append(rows, []string{
			t.ID(p.ID.String()), t.When(p.Opened), t.Cell(p.Status), t.Number(p.Decider.Granted),
			t.Unit(p.Decider.Unit), cli.Line(p.Title),
		})
	}
	t.PrintTable([]string{"ID", "WHEN", "STATUS", "AMOUNT", "CURRENCY", "TITLE"}, rows)
}
