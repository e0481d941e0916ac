package books

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/banking"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// addBankCommands adds the commands for bank and cash accounts.
func addBankCommands(t *cli.Terminal, root *cobra.Command) {
	c := cli.ListCmd(t, booksapi.BankRoute, printBankAccounts, &cobra.Command{
		Use: "bank", Short: "Manage bank accounts, cash boxes, top-ups and payouts",
	}, nil)
	c.AddCommand(
		bankAddCmd(t), bankShowCmd(t), bankImportCmd(t), bankEnterCmd(t), bankBalanceCmd(t), bankConfirmCmd(t),
		bankAssignCmd(t), bankSplitCmd(t),
		bankDiscardCmd(t), bankTopUpCmd(t), bankPayoutCmd(t), bankDueCmd(t), bankUnpaidCmd(t),
		cli.SignCmd(t, &cobra.Command{
			Use: "decline ID", Short: "Return a requested payout to the member's balance",
		}, func(cmd *banking.DeclinePayout, in *cli.Inputs) { in.Required(&cmd.Payout) }, "payout declined"),
	)
	root.AddCommand(c)
}

func bankAccountFlag(c *cobra.Command, account *string) {
	c.Flags().StringVar(account, "account", "", "name of the bank account or cash box, if there are several")
}

func printBankAccounts(t *cli.Terminal, out booksapi.BankResponse) {
	var rows [][]string
	for _, a := range out.Accounts {
		rows = append(rows, []string{t.ID(a.ID.String()), cli.Line(a.Name), t.Amount(a.Balance, a.Unit),
			strconv.FormatInt(a.Waiting, 10), formatBankDay(t, a.Reconciled)})
	}
	if rows == nil {
		t.Note("the co-op has no bank account or cash box. Propose one: coop bank add NAME --iban IBAN")
	} else {
		t.PrintTable([]string{"ID", "NAME", "BALANCE", "TO CONFIRM", "RECONCILED"}, rows)
	}
	for _, p := range out.Proposed {
		t.Note("  proposal %s is about the account %s", p.Proposal.Short(), cli.Line(p.Name+" "+p.IBAN+" "+p.Holder))
	}
	if len(out.Suspense) > 0 {
		t.Note("  in suspense: %s", t.Sums(out.Suspense))
	}
	if len(out.PayoutsToSend())+len(out.Suppliers) > 0 {
		t.Note("  to see the payouts and suppliers that are due: coop bank due")
	}
}

func bankAddCmd(t *cli.Terminal) *cobra.Command {
	var cmd banking.ProposeBankAccount
	c := &cobra.Command{
		Use: "add NAME [--iban IBAN | --cash]", Short: "Propose a bank account or cash box, or new bank details",
		Args: cli.Args(cobra.ExactArgs(1)), Example: `coop bank add Current --iban "DE89 3704 0044 0532 0130 00"`,
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Name, cmd.Title = a[0], t.Tr("Account: %s", a[0])
			return t.Sign(c.Context(), cmd, "proposed the account", "vote for it: coop vote ID yes")
		},
	}
	fs := c.Flags()
	fs.BoolVar(&cmd.Cash, "cash", false, "propose a cash box")
	fs.StringVar(&cmd.Unit, "unit", "", "the co-op's currency that the account holds, such as euro")
	fs.StringVar(&cmd.Currency, "currency", "", "currency code on its statements, such as EUR")
	fs.StringVar(&cmd.IBAN, "iban", "", "IBAN to which members send top-ups")
	fs.StringVar(&cmd.Number, "number", "", "bank code and account number, if there is no IBAN")
	fs.StringVar(&cmd.BIC, "bic", "", "BIC of the bank")
	fs.BoolVar(&cmd.Replace, "replace", false, "change the details of the account of this name")
	fs.StringVar(&cmd.Holder, "holder", "", "account holder (default: the co-op's name)")
	return c
}

func bankTopUpCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, booksapi.TopUpRoute, printTopUp, &cobra.Command{
		Use: "top-up", Short: "Show how to top up your balance by bank transfer",
	}, func(q *booksapi.TopUpRequest, in *cli.Inputs) {
		bankAccountFlag(in.Cmd, &q.Account)
		in.StringVar(&q.Amount, "amount", "", "amount for the QR code in the JSON output")
	})
}

func printTopUp(t *cli.Terminal, out booksapi.TopUpResponse) {
	t.PrintFields("holder", cli.Line(out.Holder), "IBAN", out.IBAN, "account", out.Number, "BIC", cli.Line(out.BIC),
		"reference", out.Reference)
	switch {
	case out.IBAN+out.Number == "":
		t.Note("  the co-op has not published an IBAN. Ask a treasurer how to pay")
	case out.Code == "":
		t.Note("  put the reference on your transfer")
	default:
		t.Note("  put the reference on your transfer. The app shows a QR code under Money, Top up")
	}
}

func bankPayoutCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "payout AMOUNT", Short: "Ask for some of your balance to be paid out",
	}, func(cmd *banking.RequestPayout, in *cli.Inputs) {
		in.Required(&cmd.Amount)
		in.StringVar(&cmd.Unit, "unit", "", "currency (default: that of the bank account)")
	}, "payout requested, and taken from your balance")
}

func bankDueCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "due", Short: "List the payouts and suppliers that the co-op has to pay", Args: cli.Args(cobra.NoArgs),
		Annotations: cli.ListOf("Payouts", "Leavers", "Suppliers"),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := cli.CallRoute(t, c.Context(), booksapi.BankRoute, api.Nothing{})
			if err != nil {
				return err
			}
			known, err := cli.CallRoute(t, c.Context(), booksapi.BankNotesRoute, api.Nothing{})
			if err != nil {
				return err
			}
			return t.PrintResult(out, func() { printBankDue(t, out, known) })
		},
	}
}

func printBankDue(t *cli.Terminal, out booksapi.BankResponse, known booksapi.BankNotesResponse) {
	warned := map[api.Who]bool{}
	ibanOf := func(who api.Who, died bool) string {
		if !died {
			return known.IBANs[who.ID.String()]
		}
		if !warned[who] {
			t.Note("%s has died. Ask their estate where to send the money", cli.Line(who.Name))
		}
		warned[who] = true
		return ""
	}
	var rows [][]string
	for _, p := range out.PayoutsToSend() {
		rows = append(rows, []string{t.ID(p.ID.String()), cli.Line(p.Who.Name), t.Amount(p.Amount, p.Unit), p.Reference,
			ibanOf(p.Who, p.Died)})
		if p.Owed != "" {
			t.Note("%s is still asked to pay %s for orders", cli.Line(p.Who.Name), t.Sum(p.Owed, p.Unit))
		}
	}
	for _, l := range out.Leavers {
		rows = append(rows, []string{t.ID(l.Who.ID.String()), cli.Line(l.Who.Name), t.Amount(l.Amount, l.Unit),
			l.Reference, ibanOf(l.Who, l.Died)})
	}
	for _, s := range out.Suppliers {
		rows = append(rows, []string{t.ID(s.Who.ID.String()), cli.Line(s.Who.Name), t.Amount(s.Amount, s.Unit), "", ""})
	}
	for _, u := range out.Unapproved {
		due := t.Sum(strings.TrimPrefix(u.Due, "-"), u.Unit)
		t.Note("%s: pay %s once it is approved or corrected", cli.Line(u.What.Text), due)
	}
	for _, c := range out.Credits {
		t.Note("%s is %s in credit, which counts towards their next invoice unless you refund it",
			cli.Line(c.Who.Name), t.Sum(c.Amount, c.Unit))
	}
	if len(out.Wages) > 0 {
		t.Note("Payroll transfers are due. To see the months: coop wage list")
	}
	if rows == nil {
		t.Note("no payouts or suppliers are due")
		return
	}
	t.PrintTable([]string{"ID", "TO", "AMOUNT", "REFERENCE", "IBAN"}, rows)
}
