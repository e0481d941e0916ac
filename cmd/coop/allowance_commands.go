package main

import (
	"context"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addAllowanceCommands adds the commands for reviewing what buyers cost the co-op.
func addAllowanceCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "allowance", Short: "Review what buyers' invoices and refunds cost the co-op", GroupID: "books",
		Long: `Each refund, and the part of an invoice that members do not pay, counts towards the buyer's
spending allowance. A cost beyond it waits until a second person approves it. Approving
costs also renews the allowance.`,
	}
	c.AddCommand(
		listCmd(t, api.CostsR, printCosts, &cobra.Command{
			Use: "list", Short: "List the costs, latest first",
		}, func(q *api.CostsQ, in *inputs) {
			in.BoolVar(&q.Open, "open", false, "list only the costs that need a review")
		}),
		signCmd(t, &cobra.Command{
			Use: "approve [ID...]", Short: "Approve costs, as a second signer",
			Example: "coop allowance approve --spent",
		}, func(w *wish.ApproveCosts, in *inputs) {
			in.remaining(&w.Costs, 0)
			in.BoolVar(&w.Spent, "spent", false, "approve every cost that was within an allowance")
			in.StringVar(&w.Note, "note", "", "what you checked or found")
			in.checks = append(in.checks, func(*terminal) error {
				if len(w.Costs) == 0 && !w.Spent {
					return usage("name the costs to approve, or use --spent")
				}
				return nil
			})
		}, "costs approved"),
		signCmd(t, &cobra.Command{
			Use: "decline ID", Short: "Decline a cost that is waiting, or take back your own",
		}, func(w *wish.DeclineCost, in *inputs) {
			in.arg(&w.Cost)
			in.StringVar(&w.Note, "note", "", "what you checked or found")
		}, "cost declined"),
	)
	root.AddCommand(c)
}

func printCosts(t *terminal, out api.CostsA) {
	var rows [][]string
	reviews := false
	for _, c := range out.Costs {
		var about string
		if c.About != nil {
			about = line(c.About.Title)
		}
		rows = append(rows, []string{
			t.id(c.ID.String()), t.when(c.Time), line(c.By.Name), t.number(c.Amount), t.unit(c.Unit), t.cell(c.Status),
			t.accountName(c.To), about,
		})
		reviews = reviews || c.MayApprove && c.Status != "declined"
	}
	t.printTable([]string{"ID", "WHEN", "BY", "AMOUNT", "CURRENCY", "STATUS", "TO", "FOR"}, rows)
	for _, a := range out.Allowances {
		t.note("%s has %s left of %s", line(a.Who.Name), t.sum(a.Left, a.Unit), t.sum(a.Total, a.Unit))
	}
	if reviews {
		t.note("to approve a cost: coop allowance approve ID")
	}
}

// signRefund signs a refund. It then asks held whether the refund must wait for a second signer, and says so.
func signRefund[Q, A any](
	t *terminal, ctx context.Context, w wish.Wish, done string, r api.Route[Q, A], q Q, held func(A) *api.Said,
) error {
	return t.withClient(ctx, func(ctx context.Context, c *api.Client) error {
		made, err := c.Do(ctx, w)
		if err != nil {
			return err
		}
		out, err := api.Ask(ctx, c, r, q)
		if err != nil || held(out) == nil {
			return t.printSigned(made, done)
		}
		defer t.warn(held(out))
		return t.printSigned(made, t.tr("refund recorded"))
	})
}

// allowanceWords are the [screenWords] for buyers' costs.
var allowanceWords = wordTable{"spent": msg("within allowance"), "replaced": msg("replaced")}
