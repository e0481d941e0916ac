package main

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

// addBoardCommands adds the commands for boards and committees.
func addBoardCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "board", Short: "Show boards and committees, and what they decided", GroupID: "decide",
		Long: `A board decides within the powers that the members gave it. Proposals create, renew and
recall it. Its seats are a number, or such as 3+Workers=2 if a class elects some. Its
powers are all, none, or kinds of change joined by +.`,
		Example: `coop proposal open --title Board --effect 'board:Board,5,24,budget+fund,500 euro,5000 euro'
coop proposal open --title Roof --board Board --effect 'budget:Bo,200 euro,roof'`,
	}
	c.AddCommand(
		queryCmd(t, api.BoardsR, printBoards, &cobra.Command{
			Use: "list", Short: "List the boards with their members and limits",
		}, nil),
		listCmd(t, api.BoardDecisionsR, printBoardDecisions, &cobra.Command{
			Use: "decisions BOARD", Short: "List a board's proposals, latest first",
		}, func(q *api.BoardDecisionsQ, in *inputs) { in.words(&q.Board, 1) }),
	)
	root.AddCommand(c)
}

func printBoards(t *terminal, out api.BoardsA) {
	var rows [][]string
	for _, b := range out.Boards {
		var roles []string
		for _, g := range b.Groups {
			roles = append(roles, g.Role)
		}
		rows = append(rows, []string{
			line(b.Name), strconv.Itoa(b.Seats), t.number(b.Ceiling), t.number(b.Left), t.number(b.Total),
			t.unit(b.Unit), strings.Join(roles, " "), joinNames(b.Members()), strings.Join(b.PowerKinds(), " "),
		})
	}
	t.printTable([]string{"NAME", "SEATS", "LIMIT", "LEFT", "TOTAL", "CURRENCY", "ROLES", "MEMBERS", "POWERS"}, rows)
}

func printBoardDecisions(t *terminal, out api.ProposalsA) {
	var rows [][]string
	for _, p := range out.Proposals {
		rows = append(rows, []string{
			t.id(p.ID.String()), t.when(p.Opened), t.cell(p.Status), t.number(p.Decider.Granted),
			t.unit(p.Decider.Unit), line(p.Title),
		})
	}
	t.printTable([]string{"ID", "WHEN", "STATUS", "AMOUNT", "CURRENCY", "TITLE"}, rows)
}
