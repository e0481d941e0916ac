// Package network has the commands for networks of co-ops.
package network

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/market"
	"coop/node/service/networks"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/api/networkapi"
)

// AddCommands adds the commands of this package. The help lists them with the books.
func AddCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "network", Short: "Trade with other co-ops", GroupID: "books",
		Long: "To pay someone in another co-op, give their address to `coop pay`.",
	}
	c.AddCommand(
		cli.QueryCmd(t, networkapi.NetworkRoute, printNetwork, &cobra.Command{
			Use: "show [NAME]", Short: "Show your address, the co-op's balance and payments on their way",
		}, cli.BindWho),
		proposeCmd(t),
		shareCmd(t, &cobra.Command{Use: "share ID", Short: "Share a listing with the network"}, true),
		shareCmd(t, &cobra.Command{Use: "unshare ID", Short: "Stop sharing a listing"}, false),
		cli.SignCmd(t, &cobra.Command{Use: "ask ID TEXT", Short: "Ask about a listing from another co-op"},
			func(cmd *networks.AskNetwork, in *cli.Inputs) {
				in.Required(&cmd.Listing)
				in.Required(&cmd.Text)
			}, "your delegates will pass your question on"),
		cli.SignCmd(t, &cobra.Command{Use: "pass ID", Short: "Pass on a question, as a delegate"},
			func(cmd *networks.PassOnQuestion, in *cli.Inputs) { in.Required(&cmd.ID) }, "question passed on"),
		cli.SignCmd(t, &cobra.Command{Use: "finish ID", Short: "Mark a payment as arrived by hand"},
			func(cmd *networks.FinishNetworkPayment, in *cli.Inputs) {
				in.Required(&cmd.Payment)
				in.BoolVar(&cmd.Return, "return", false, "return it to the payer instead")
			}, "payment finished"),
		approveCmd(t),
		cli.SignCmd(t, &cobra.Command{
			Use: "decline ID", Short: "Decline money for a delegate, so that it goes back to its payer",
		}, bindAnswer(true), "request declined"),
		&cobra.Command{
			Use: "sync", Short: "Carry payments and listings now, as a delegate", Args: cli.Args(cobra.NoArgs),
			Long: "Coop does this automatically while it runs. Use this command between two syncs by USB drive.",
			RunE: func(c *cobra.Command, _ []string) error {
				return t.CallAndConfirm(c.Context(), networkapi.SyncNetworkRoute, "all that is confirmed was passed on")
			},
		},
	)
	root.AddCommand(c)
	cli.MustFind(root, "sale").AddCommand(importSaleCmd(t))
}

func importSaleCmd(t *cli.Terminal) *cobra.Command {
	type typed struct{ file, total string }
	var encoding string
	c := cli.Declare(t, &cobra.Command{Use: "enter FILE", Short: "Record another co-op's order file as one sale"},
		func(s *typed, in *cli.Inputs) {
			in.Required(&s.file)
			in.StringVar(&s.total, "total", "", "the total, if not at the listed prices")
		}, func(ctx context.Context, s typed) error {
			file, err := t.ReadTable(s.file)
			if err != nil {
				return err
			}
			return t.Sign(ctx, sales.ImportSale{File: file, Amount: s.total, Encoding: encoding}, "sale recorded")
		})
	cli.EncodingFlag(c, &encoding)
	return c
}

func proposeCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "propose [CODE]", Short: "Propose joining a network, or other delegates or another limit",
		Long:    "`coop network show` in the network prints the code and the unit. Give both, as CODE/UNIT.",
		Example: "coop network propose CODE --max 50 --delegate Ana --delegate Bo",
	}, func(cmd *networks.ProposeNetwork, in *cli.Inputs) {
		in.Optional(&cmd.Code)
		in.StringVar(&cmd.Limit, "max", "", "how much the co-op may owe or be owed; 0 closes the account")
		in.StringArrayVar(&cmd.Delegates, "delegate", nil, "a delegate; repeat it for each one")
	}, "proposal opened")
}

func shareCmd(t *cli.Terminal, c *cobra.Command, shared bool) *cobra.Command {
	return cli.SignCmd(t, c, func(cmd *market.EditListing, in *cli.Inputs) {
		cmd.Shared = &shared
		in.Required(&cmd.ID)
	}, "listing saved")
}

func approveCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "approve ID", Short: "Approve money from the network for a delegate, on their word",
	}, bindAnswer(false), func(ctx context.Context, cmd networks.AnswerNetworkRequest) error {
		return t.SignAndDescribe(ctx, cmd, func(m api.CommandResult) string {
			if m.NotCredited() != nil {
				return t.Tr("request closed, and nothing was paid")
			}
			return t.Tr("request approved")
		})
	})
}

func bindAnswer(decline bool) func(*networks.AnswerNetworkRequest, *cli.Inputs) {
	return func(cmd *networks.AnswerNetworkRequest, in *cli.Inputs) {
		cmd.Decline = decline
		in.Required(&cmd.Request)
	}
}

func printNetwork(t *cli.Terminal, a networkapi.NetworkResponse) {
	t.PrintFields("name", a.Name, "code", a.Code, "address", a.Address, "balance", t.Sum(a.Balance, a.Unit),
		"limit", t.Sum(a.Limit, a.Unit), "delegates", cli.JoinNames(a.Delegates), "co-ops", strings.Join(a.Coops, ", "))
	if a.Code != "" { // scripts search this text for the code, and would find it twice if it had the full code too
		t.PrintFields("unit", a.Unit)
	}
	for _, r := range a.Requests {
		t.PrintFields("request", t.ID(r.ID.String())+"  "+r.What.Text)
	}
	for _, p := range a.Payments {
		t.PrintFields("payment", t.ID(p.ID.String())+"  "+t.Sum(p.Amount, p.Unit)+"  "+p.What.Text)
	}
	for _, title := range a.Votes {
		t.PrintFields("vote", title)
	}
	for _, q := range a.Questions {
		t.PrintFields("question", t.ID(q.ID.String())+"  "+q.From.Name+": "+strings.Join(strings.Fields(q.Text), " "))
	}
	if a.Closed {
		t.Note("! the account with this network is closed to new payments")
	}
	for _, w := range a.Warnings {
		t.Warn(w)
	}
}
