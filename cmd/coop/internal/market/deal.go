package market

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/command"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

// addDealCommands adds the commands for deals.
func addDealCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "deal", Short: "Agree on goods and services, and pay for them",
		Aliases: []string{"deals"},
		Long: "A deal starts with a request on a listing. The listing's owner accepts it, which reserves the " +
			"amount.\nThe provider delivers, and the recipient confirms receipt, which makes the payment.",
	}
	c.AddCommand(
		dealRequestCmd(t), dealListCmd(t), dealShowCmd(t),
		dealNoteCmd[market.AcceptDeal](t, "accept",
			cli.Msg("Accept a request on your listing, and reserve its amount")),
		dealNoteCmd[market.DeclineDeal](t, "decline", cli.Msg("Decline a request on your listing")),
		dealNoteCmd[market.CancelDeal](t, "cancel", cli.Msg("Cancel a deal, or ask its provider to")),
		dealDeliverCmd(t), dealReceiveCmd(t),
		dealNoteCmd[market.ReturnLoan](t, "return", cli.Msg("Record that you got back what you lent")),
		dealNoteCmd[market.DisputeDeal](t, "dispute", cli.Msg("Put a deal on hold until it is settled")),
		dealSettleCmd(t), dealReviewCmd(t), dealReviewsCmd(t), dealCalendarCmd(t),
	)
	root.AddCommand(c)
	cli.MustFind(root, "listing").AddCommand(
		listingStockCmd(t), listingMatchesCmd(t), saveSearchCmd(t), searchesCmd(t), deleteSearchCmd(t),
	)
}

// stepDeal takes a step in the deal that id names, or starts one if id is empty. It confirms with the deal's latest
// event, which may be an automatic one.
func stepDeal(t *cli.Terminal, ctx context.Context, cmd command.Command, id string) error {
	m, err := t.Do(ctx, cmd)
	if err != nil {
		return err
	}
	if id == "" {
		id = m.ID.String()
	}
	d, err := cli.CallRoute(t, ctx, marketapi.DealRoute, api.IDRequest{ID: id})
	if err != nil { // the step was signed, so this is no failure
		return t.PrintSigned(m, "signed")
	}
	latest := d.Steps[len(d.Steps)-1]
	if err := t.PrintSigned(m, t.Tr("%s: %s", d.Title, latest.What.Text)); err != nil || t.JSON || t.Quiet {
		return err
	}
	printDealAdvice(t, d)
	return nil
}

// printDealAdvice prints the warnings of a deal, and the command for the user's usual next step.
func printDealAdvice(t *cli.Terminal, d marketapi.Deal) {
	for _, w := range d.Warnings {
		t.Note("! %s", cli.Line(cli.FormatMessage(w)))
	}
	var steps []string
	switch {
	case d.Allows("accept"):
		steps = []string{cli.Msg("to accept: coop deal accept ID"), cli.Msg("to decline: coop deal decline ID")}
	case d.Allows("return"):
		steps = []string{cli.Msg("when you get it back: coop deal return ID")}
	case d.Allows("deliver") && d.Status == "accepted":
		steps = []string{cli.Msg("when it is done: coop deal deliver ID")}
	case d.Allows("receive"):
		steps = []string{cli.Msg("to confirm receipt and pay: coop deal receive ID")}
	case d.Allows("settle"):
		steps = []string{cli.Msg("to propose an amount: coop deal settle ID AMOUNT")}
	case d.Allows("review"):
		steps = []string{cli.Msg("to write a review: coop deal review ID yes")}
	}
	t.PrintNextStepsFor(d.ID, steps...)
}

// bindDealStep binds the inputs that every step in a deal has.
func bindDealStep(in *cli.Inputs, deal, note *string) {
	in.Required(deal)
	in.StringVar(note, "note", "", "a note, which everyone can read and which cannot be erased")
}

// dealNoteCmd returns a command that names a deal and takes only a note.
func dealNoteCmd[W interface {
	market.AcceptDeal | market.DeclineDeal | market.CancelDeal | market.ReturnLoan | market.DisputeDeal
	command.Command
}](t *cli.Terminal, verb, short string) *cobra.Command {
	return cli.Declare(t, &cobra.Command{Use: verb + " ID", Short: short},
		func(cmd *market.DealNote, in *cli.Inputs) {
			bindDealStep(in, &cmd.Deal, &cmd.Note)
			shared.MessageFlag(in.Cmd, &cmd.Message)
		},
		func(ctx context.Context, cmd market.DealNote) error { return stepDeal(t, ctx, W(cmd), cmd.Deal) })
}

func dealRequestCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "request LISTING [--count N]", Short: "Request an offer, or offer to help with a need",
		Example: `coop deal request k3fabcde --count 2
coop deal request k3fabcde --amount "90 min"
coop deal request k3fabcde --from "2027-01-31 09:00" --until "2027-01-31 13:00"`,
	}, func(cmd *market.RequestDeal, in *cli.Inputs) {
		cmd.Count = new(int64)
		bindDealStep(in, &cmd.Listing, &cmd.Note)
		shared.MessageFlag(in.Cmd, &cmd.Message)
		in.Int64Var(cmd.Count, "count", 1, "the number of items")
		in.StringVar(&cmd.Amount, "amount", "", "the total (default: the listing's price for each item)")
		in.StringVar(&cmd.Unit, "unit", "", "currency of the total (default: that of the price)")
		in.StringVar(&cmd.From, "from", "", "the first day, or the day and time of the start")
		in.StringVar(&cmd.Until, "until", "", "the last day, or the day and time of the end")
		in.BoolVar(&cmd.Loan, "loan", false, "the item is lent and must be returned")
	}, func(ctx context.Context, cmd market.RequestDeal) error { return stepDeal(t, ctx, cmd, "") })
}

func dealDeliverCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "deliver ID", Short: "Mark a deal as done, or correct its amount",
		Example: `coop deal deliver k3fabcde --amount "1 h 30 min"`,
	}, func(cmd *market.DeliverDeal, in *cli.Inputs) {
		bindDealStep(in, &cmd.Deal, &cmd.Note)
		in.StringVar(&cmd.Amount, "amount", "", "the actual total (default: the agreed one)")
		in.StringVar(&cmd.Day, "day", "", "the date of the work (default: today)")
	}, func(ctx context.Context, cmd market.DeliverDeal) error { return stepDeal(t, ctx, cmd, cmd.Deal) })
}

func dealReceiveCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "receive ID", Short: "Confirm receipt and pay",
	}, func(cmd *market.ReceiveDeal, in *cli.Inputs) {
		bindDealStep(in, &cmd.Deal, &cmd.Note)
		in.StringVar(&cmd.Amount, "amount", "", "pay only if this is the amount that is due")
	}, func(ctx context.Context, cmd market.ReceiveDeal) error { return stepDeal(t, ctx, cmd, cmd.Deal) })
}

func dealSettleCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "settle ID [AMOUNT]", Short: "Propose an amount for a disputed deal, or agree to the other person's",
	}, func(cmd *market.SettleDeal, in *cli.Inputs) {
		bindDealStep(in, &cmd.Deal, &cmd.Note)
		in.Optional(&cmd.Amount)
	}, func(ctx context.Context, cmd market.SettleDeal) error { return stepDeal(t, ctx, cmd, cmd.Deal) })
}

func dealReviewCmd(t *cli.Terminal) *cobra.Command {
	var cmd market.ReviewDeal
	c := &cobra.Command{
		Use: "review ID yes|no", Short: "Say whether you recommend the other person",
		Args:    cli.Args(cobra.ExactArgs(2)),
		Example: `coop deal review k3fabcde yes --text "On time and careful."`,
		RunE: func(c *cobra.Command, a []string) (err error) {
			if a[1] != "yes" && a[1] != "no" {
				return cli.UsageError("usage: %s", cli.UsageLine(c))
			}
			cmd.Deal, cmd.Recommends = a[0], a[1] == "yes"
			if cmd.Text, err = t.ReadText(cmd.Text); err != nil {
				return err
			}
			return t.Sign(c.Context(), cmd, "review saved. It appears when you have both written one, or after 14 days")
		},
	}
	c.Flags().StringVar(&cmd.Text, "text", "", "up to 1,000 characters (- reads standard input)")
	return c
}
