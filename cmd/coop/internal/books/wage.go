package books

import (
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/payroll"
	"coop/ui/api/booksapi"
)

func wageCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "wage", Aliases: []string{"wages"}, Short: "Set rates of pay and book each month's pay"}
	c.AddCommand(wageRateCmd(t), wageShowCmd(t), wageEnterCmd(t), wageAdvanceCmd(t),
		cli.QueryCmd(t, booksapi.WagesRoute, printPayMonths, &cobra.Command{
			Use: "list", Short: "List the months' pay lists", Annotations: cli.ListOf("Months"),
		}, nil),
		cli.QueryCmd(t, booksapi.WagesRoute, printPayRates, &cobra.Command{
			Use: "rates", Short: "List the rates of pay", Annotations: cli.ListOf("Rates"),
		}, nil),
		cli.SignCmd(t, &cobra.Command{Use: "sign MONTH [VERSION]", Short: "Give the second signature for a pay list"},
			func(cmd *payroll.ReviewWages, in *cli.Inputs) {
				in.Required(&cmd.Month)
				in.Optional(&cmd.Version)
			}, "pay list booked"),
		cli.SignCmd(t, &cobra.Command{Use: "discard MONTH", Short: "Discard a pay list or correction that is waiting"},
			func(cmd *payroll.ReviewWages, in *cli.Inputs) {
				cmd.Discard = true
				in.Required(&cmd.Month)
			}, "pay list discarded"),
		cli.SignCmd(t, &cobra.Command{Use: "cancel MONTH", Short: "Cancel a booked pay list, and free its hours"},
			func(cmd *payroll.EnterWages, in *cli.Inputs) {
				cmd.Cancel = true
				in.Required(&cmd.Month)
			}, "saved for a second person to sign"),
	)
	return c
}

func wageRateCmd(t *cli.Terminal) *cobra.Command {
	var cmd payroll.ProposePayRate
	c := &cobra.Command{
		Use: "rate AMOUNT", Short: "Propose the gross pay for an hour or a month", Args: cli.Args(cobra.ExactArgs(1)),
		Example: "coop wage rate 14.50 --class Probation --from 2027-01-01",
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Amount, cmd.Title = a[0], t.Tr("Rate of pay")
			return t.Sign(c.Context(), cmd, "proposal opened", shared.VoteHint)
		},
	}
	cli.UnitFlag(c, &cmd.Unit)
	c.Flags().BoolVar(&cmd.Monthly, "monthly", false, "the amount is for a month")
	c.Flags().StringVar(&cmd.From, "from", "", "its first day, as YYYY-MM-DD (default: the start of this month)")
	c.Flags().StringVar(&cmd.Who, "who", "", "set the rate of only this person")
	c.Flags().StringVar(&cmd.Class, "class", "", "set the rate of only this class of member")
	return c
}

func wageShowCmd(t *cli.Terminal) *cobra.Command {
	var asCSV *bool
	c := &cobra.Command{
		Use: "show MONTH", Short: "Show a month's pay list, or its draft", Args: cli.Args(cobra.ExactArgs(1)),
		Example: "coop wage show 2027-01 --csv > payroll.csv",
		RunE: func(c *cobra.Command, a []string) error {
			out, err := cli.CallRoute(t, c.Context(), booksapi.PayListRoute, booksapi.PayListRequest{Month: a[0]})
			if err != nil {
				return err
			}
			if *asCSV {
				t.PrintTableWarnings(out.Warnings)
				return printCSV(t, out.Rows(t.Language()))
			}
			return t.PrintResult(out, func() { printPayList(t, out) })
		},
	}
	asCSV = csvFlag(c)
	return c
}

func wageEnterCmd(t *cli.Terminal) *cobra.Command {
	var addHours bool
	c := &cobra.Command{
		Use: "enter MONTH [WHO=GROSS/NET/EMPLOYER...]", Aliases: []string{"correct"},
		Short:   "Enter or correct a month's pay list, which all members can see",
		Long:    "Figures that you leave out stay as they are. A gross pay of 0 takes a worker off the list.",
		Example: "coop wage enter 2027-01 Ana=2400/1710.35/504 Bo=/980.10/252",
		Args:    cli.Args(cobra.MinimumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			cmd := payroll.EnterWages{Month: a[0], AddHours: addHours}
			for _, typed := range a[1:] {
				who, figures, err := cli.CutAssignment(typed, "WHO=GROSS/NET/EMPLOYER")
				if err != nil {
					return err
				}
				f := append(strings.SplitN(figures, "/", 3), "", "")
				cmd.Slips = append(cmd.Slips, payroll.WageFigures{Who: who, Gross: f[0], Net: f[1], Employer: f[2]})
			}
			return t.Sign(c.Context(), cmd, "saved for a second person to sign")
		},
	}
	c.Flags().BoolVar(&addHours, "add-hours", false,
		"add the month's hours that were confirmed since the list was saved")
	return c
}

func wageAdvanceCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "advance WHO AMOUNT", Short: "Record an advance, which the next pay list deducts"}
	return cli.SignCmd(t, c, func(cmd *payroll.AdvanceWage, in *cli.Inputs) {
		in.Required(&cmd.Who)
		in.Required(&cmd.Amount)
		in.StringVar(&cmd.Day, "day", "", "the day on which the money left, as YYYY-MM-DD")
		bankAccountFlag(c, &cmd.Account)
	}, "saved for a second person to sign")
}

func payStatus(t *cli.Terminal, m booksapi.PayMonth) string {
	switch {
	case !t.ForPerson():
		return m.Status
	case m.Status == "draft":
		return t.Tr("not entered yet")
	case m.Status == "waiting":
		return t.Tr("needs a second signature")
	}
	return t.WithPending(t.Tr("booked"), m.Committed)
}

func printPayMonths(t *cli.Terminal, out booksapi.WagesResponse) {
	var rows [][]string
	for _, m := range out.Months {
		rows = append(rows, []string{m.Month, t.Number(m.Cost), t.Unit(m.Unit), payStatus(t, m)})
	}
	if rows == nil {
		t.Note("No rate of pay applies yet. To propose one: coop wage rate AMOUNT")
	} else {
		t.PrintTable([]string{"MONTH", "AMOUNT", "CURRENCY", "STATUS"}, rows)
	}
	for _, a := range out.Advances {
		t.Note("advance to deduct for %s: %s", cli.Line(a.Who.Name), t.Sum(a.Amount, a.Unit))
	}
}

func printPayRates(t *cli.Terminal, out booksapi.WagesResponse) {
	var rows [][]string
	for _, r := range out.Rates {
		rows = append(rows, []string{r.From, r.Amount, r.Unit, r.Per, cli.Line(r.What.Text)})
	}
	if rows == nil {
		t.Note("No rate of pay applies yet. To propose one: coop wage rate AMOUNT")
		return
	}
	t.PrintTable([]string{"DATE", cli.PipeOnly, cli.PipeOnly, cli.PipeOnly, "WHAT"}, rows)
}

func printPayList(t *cli.Terminal, l booksapi.PayListResponse) {
	var rows [][]string
	for _, s := range l.Slips {
		rows = append(rows, []string{cli.Line(s.Who.Name), s.Hours, t.Number(s.Gross), t.Number(s.Net),
			t.Number(s.Employer), t.Number(s.Advance), t.Number(s.Transfer), t.Number(s.Left)})
	}
	if rows != nil {
		t.PrintTable([]string{"NAME", "HOURS", "GROSS", "NET", "EMPLOYER", "ADVANCE", "TRANSFER", "UNPAID"}, rows)
	}
	t.Note("pay list for %s, version %s: %s", l.Month, l.Version.Short(), payStatus(t, l.PayMonth))
	t.Note("total cost: %s, of which tax and contributions: %s", t.Sum(l.Cost, l.Unit), t.Sum(l.Deductions, l.Unit))
	for _, s := range l.Replaces {
		t.Note("booked so far for %s: %s", cli.Line(s.Who.Name),
			t.Number(s.Gross)+"/"+t.Number(s.Net)+"/"+t.Number(s.Employer))
	}
	for _, s := range l.Slips {
		if s.Credit != "" {
			t.Note("%s also has %s in their account, which is not pay", cli.Line(s.Who.Name), t.Sum(s.Credit, l.Unit))
		}
	}
	for _, warning := range l.Warnings {
		t.Warn(warning)
	}
}
