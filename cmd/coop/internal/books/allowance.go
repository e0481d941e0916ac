package books

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/orders"
	"coop/ui/api/booksapi"
)

// addAllowanceCommands adds the commands for reviewing what buyers cost the co-op.
func addAllowanceCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "allowance", Short: "Review what buyers' invoices and refunds cost the co-op",
		Long: `Each refund, and the part of an invoice that members do not pay, counts towards the buyer's
spending allowance. A cost beyond it waits until a second person approves it. Approving
costs also renews the allowance.`,
	}
	c.AddCommand(
		cli.ListCmd(t, booksapi.CostsRoute, printCosts, &cobra.Command{
			Use: "list", Short: "List the costs, latest first",
			Annotations: cli.ListOf("Costs"),
		}, func(q *booksapi.CostsRequest, in *cli.Inputs) {
			in.BoolVar(&q.Open, "open", false, "list only the costs that need a review")
		}),
		cli.SignCmd(t, &cobra.Command{
			Use: "approve [ID...]", Short: "Approve costs, as a second signer",
			Example: "coop allowance approve --spent",
		}, func(cmd *orders.ApproveCosts, in *cli.Inputs) {
			in.Remaining(&cmd.Costs, 0)
			in.BoolVar(&cmd.Spent, "spent", false, "approve every cost that was within an allowance")
			in.StringVar(&cmd.Note, "note", "", "what you checked or found")
			in.Checks = append(in.Checks, func(*cli.Terminal) error {
				if len(cmd.Costs) == 0 && !cmd.Spent {
					return cli.UsageError("name the costs to approve, or use --spent")
				}
				return nil
			})
		}, "costs approved"),
		cli.SignCmd(t, &cobra.Command{
			Use: "decline ID", Short: "Decline a cost that is waiting, or take back your own",
		}, func(cmd *orders.DeclineCost, in *cli.Inputs) {
			in.Required(&cmd.Cost)
			in.StringVar(&cmd.Note, "note", "", "what you checked or found")
		}, "cost declined"),
	)
	root.AddCommand(c)
}

func printCosts(t *cli.Terminal, out booksapi.CostsResponse) {
	var rows [][]string
	reviews := false
	for _, c := range out.Costs {
		var about string
		if c.About != nil {
			about = cli.Line(c.About.Title)
		}
		rows = append(rows, []string{
			t.ID(c.ID.String()), t.When(c.Time), cli.Line(c.By.Name), t.Number(c.Amount), t.Unit(c.Unit),
			t.Cell(c.Status),
			t.AccountName(c.To), about,
		})
		reviews = reviews || (c.MayApprove && c.Status != "declined")
	}
	t.PrintTable([]string{"ID", "WHEN", "BY", "AMOUNT", "CURRENCY", "STATUS", "TO", "FOR"}, rows)
	for _, a := range out.Allowances {
		t.Note("%s has %s left of %s", cli.Line(a.Who.Name), t.Sum(a.Left, a.Unit), t.Sum(a.Total, a.Unit))
	}
	if reviews {
		t.Note("to approve a cost: coop allowance approve ID")
	}
}

// allowanceWords are the words on screen for buyers' costs.
var allowanceWords = cli.WordTable{"spent": cli.Msg("within allowance"), "replaced": cli.Msg("replaced")}
