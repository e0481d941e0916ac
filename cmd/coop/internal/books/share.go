package books

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/command"
	"coop/node/service/books"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func shareCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "share", Aliases: []string{"shares"},
		Short: "Buy, transfer and return member shares",
	}
	c.AddCommand(
		cli.ListCmd(t, booksapi.SharesRoute, printShareRegister, &cobra.Command{
			Use: "list", Aliases: []string{"register"}, Short: "Show the share register",
			Annotations: cli.ListOf("Classes.Register"),
		}, nil),
		cli.QueryCmd(t, booksapi.SharesRoute, printShareMovements, &cobra.Command{
			Use: "show [WHO]", Short: "Show how someone's shares have changed",
		}, cli.BindWho),
		shareBuyCmd(t), shareTransferCmd(t), shareReturnCmd(t),
	)
	return c
}

func printShareRegister(t *cli.Terminal, out booksapi.SharesResponse) {
	if len(out.Classes) == 0 {
		t.Note("The co-op has no member shares.")
		return
	}
	var rows [][]string
	for _, c := range out.Classes {
		t.Note("%s: %s each, %d issued", c.Code, t.Sum(c.Price, c.Unit), c.Issued)
		for _, h := range c.Register {
			rows = append(rows, []string{
				h.Who.Name, h.Class, t.WholeNumber(h.Count), t.WholeNumber(h.Returning), t.Number(h.Value),
				t.Unit(h.Unit),
			})
		}
	}
	t.PrintTable([]string{"NAME", "CLASS", "SHARES", "RETURNING", "VALUE", "CURRENCY"}, rows)
	noteWaitingShares(t, out)
}

func noteWaitingShares(t *cli.Terminal, out booksapi.SharesResponse) {
	for _, i := range out.Waiting {
		t.Note("! a second officer must record the same: %s", cli.Line(i.What.Text))
	}
}

func printShareMovements(t *cli.Terminal, out booksapi.SharesResponse) {
	var rows [][]string
	for _, c := range out.Classes {
		for _, m := range c.Movements {
			rows = append(rows, []string{
				t.ID(m.Act.String()), t.When(m.Time), c.Code, t.WholeNumber(m.Change), t.WholeNumber(m.Count), m.Kind,
				describeShareMovement(t, m),
			})
		}
	}
	t.PrintTable([]string{"ID", "WHEN", "CLASS", "CHANGE", "SHARES", cli.PipeOnly, ""}, rows)
	for _, c := range out.Classes {
		for _, n := range c.Notices {
			t.Note("being returned: %d (%s), at the end of period %d or later", n.Count, c.Code, n.Due)
		}
	}
}

func describeShareMovement(t *cli.Terminal, m booksapi.ShareMovement) string {
	switch {
	case m.Other != nil:
		return m.Other.Name
	case m.Kind == "purchase":
		return t.Tr("bought")
	case m.Kind == "dividend":
		return t.Tr("from a dividend")
	case m.Kind == "correction":
		return t.Tr("correction")
	}
	return t.Tr("returned to the co-op")
}

func shareClassFlag(c *cobra.Command, class *string) {
	c.Flags().StringVar(class, "class", "", "the class of shares, if the co-op has several")
}

func shareBuyCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "buy COUNT", Short: "Buy shares with money from your account",
	}, func(cmd *books.BuyShares, in *cli.Inputs) {
		in.Required(&cmd.Count)
		shareClassFlag(in.Cmd, &cmd.Class)
	}, "shares bought", "coop share show")
}

func shareTransferCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "transfer WHO COUNT", Short: "Give shares to another member, without payment",
	}, func(cmd *books.TransferShares, in *cli.Inputs) {
		in.Required(&cmd.Who, &cmd.Count)
		shareClassFlag(in.Cmd, &cmd.Class)
		shareHolderFlag(in, &cmd.Holder)
	}, func(ctx context.Context, cmd books.TransferShares) error {
		if cmd.Holder != "" {
			return signForHolder(t, ctx, cmd)
		}
		return t.Sign(ctx, cmd, "shares transferred")
	})
}

func shareReturnCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "return COUNT", Short: "Give notice to have shares repaid",
	}, func(cmd *books.ReturnShares, in *cli.Inputs) {
		in.Required(&cmd.Count)
		shareClassFlag(in.Cmd, &cmd.Class)
		in.BoolVar(&cmd.Gift, "gift", false, "let the co-op keep their price")
		shareHolderFlag(in, &cmd.Holder)
	}, func(ctx context.Context, cmd books.ReturnShares) error {
		if cmd.Holder != "" {
			return signForHolder(t, ctx, cmd)
		}
		return t.Sign(ctx, cmd, "notice given", "coop share show")
	})
}

func shareHolderFlag(in *cli.Inputs, holder *string) {
	in.StringVar(holder, "on-behalf-of", "", "a former member or one without a device; needs two officers")
}

func signForHolder(t *cli.Terminal, ctx context.Context, cmd command.Command) error {
	if err := t.Sign(ctx, cmd, "recorded for the shareholder"); err != nil {
		return err
	}
	out, err := cli.CallRoute(t, ctx, booksapi.SharesRoute, api.WhoRequest{})
	noteWaitingShares(t, out)
	return err
}
