package books

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func payCmd(t *cli.Terminal) *cobra.Command {
	var cmd payments.Pay
	var look bool
	c := &cobra.Command{
		SuggestFor: []string{"send", "transfer"},
		Use:        "pay WHO AMOUNT [--unit UNIT]", Short: "Pay a person or the treasury",
		ValidArgsFunction: t.CompleteWith(shared.CompletePeople),
		Args:              cli.Args(cobra.ExactArgs(2)),
		Example:           `coop pay Bo 1.5 --unit hour --note "wheel fixed"`,
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Who, cmd.Amount = a[0], a[1]
			if look {
				return previewPayment(t, c.Context(), cmd)
			}
			return sendPayment(t, c.Context(), cmd)
		},
	}
	paymentFlags(c, &cmd.Unit, &cmd.For, &cmd.Note, &cmd.Day)
	shared.MessageFlag(c, &cmd.Message)
	c.Flags().BoolVar(&look, "dry-run", false, "check the payment and show your new balance without sending it")
	return c
}

// paymentFlags adds the flags that "pay" and "request" share.
func paymentFlags(c *cobra.Command, unit, about, note, day *string) {
	c.Flags().StringVar(day, "day", "", "the day on which it happened, if that was earlier, as YYYY-MM-DD")
	cli.UnitFlag(c, unit)
	c.Flags().StringVar(about, "for", "", "ID of the listing or proposal that the payment is for")
	noteFlag(c, note)
}

// previewPayment checks a payment without sending it. It shows the projected balance, and warns of a likely duplicate.
func previewPayment(t *cli.Terminal, ctx context.Context, cmd payments.Pay) error {
	if err := t.Try(ctx, cmd); err != nil {
		return err
	}
	p, err := cli.CallRoute(t, ctx, booksapi.PreviewRoute,
		booksapi.PreviewRequest{Who: cmd.Who, Amount: cmd.Amount, Unit: cmd.Unit, Day: cmd.Day})
	if err != nil {
		return err
	}
	return t.PrintResult(api.Nothing{}, func() {
		t.Note("✓ you can pay %s to %s. Nothing was sent (--dry-run)", t.Sum(p.Amount, p.Unit), t.AccountName(p.Who))
		t.Warn(p.Rounded)
		t.Warn(p.DayWarning)
		if p.Levies != nil {
			noteLevies(t, *p.Levies, p.Unit)
		}
		t.Note("  left after this and all that is reserved: %s", t.Sum(p.Projected, p.Unit))
		t.Warn(p.Warning)
		if earlier := p.Duplicate; earlier != nil {
			t.Note("! possible duplicate: you already sent this amount to %s (%s, payment %s)",
				t.AccountName(p.Who), t.When(earlier.Time), earlier.ID.Short())
		}
	})
}

func sendPayment(t *cli.Terminal, ctx context.Context, cmd payments.Pay) error {
	m, err := t.Do(ctx, cmd)
	if err != nil {
		return err
	}
	if m.Payment != nil && !t.JSON {
		defer noteLevies(t, m.Payment.Levies, m.Payment.Unit)
	}
	if p := m.Payment; p != nil && p.Status == "pending" {
		return t.PrintSigned(m, t.Tr("sent %s to %s, awaiting acceptance", p.Sum, p.To.Name),
			"you can cancel it until it is accepted: coop cancel ID")
	}
	// The treasury or an auto-accept rule accepted it at once.
	return t.PrintSigned(m, describePayment(t, m, func(p api.Payment) string {
		if p.Address != "" {
			return t.Tr("paid %s to %s", p.Sum, cli.Line(p.Address))
		}
		return t.Tr("paid %s to %s", p.Sum, t.AccountName(p.To))
	}))
}

// noteLevies lists the trade levies that a payment costs on top of its amount.
func noteLevies(t *cli.Terminal, levies []api.LevyCharge, unit string) {
	for _, l := range levies {
		t.Note("  plus %s to %s: %s", t.Sum(l.Amount, unit), t.AccountName(l.To), cli.Line(l.Name))
	}
}

// describePayment describes the payment that a command made. There is none if --once repeats a command that has since
// been rejected.
func describePayment(t *cli.Terminal, m api.CommandResult, describe func(api.Payment) string) string {
	if m.Payment == nil {
		return t.Tr("this was already submitted and has since been rejected. See `coop problems`")
	}
	return describe(*m.Payment)
}

func requestCmd(t *cli.Terminal) *cobra.Command {
	var cmd payments.Request
	c := &cobra.Command{
		Use: "request WHO AMOUNT [--unit UNIT]", Short: "Request a payment",
		ValidArgsFunction: t.CompleteWith(shared.CompletePeople),
		Example:           `coop request Bo 4.50 --unit euro --note "bread"`,
		Args:              cli.Args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Who, cmd.Amount = a[0], a[1]
			return t.SignAndDescribe(c.Context(), cmd, func(m api.CommandResult) string {
				return describePayment(t, m, func(p api.Payment) string {
					return t.Tr("requested %s from %s", p.Sum, p.From.Name)
				})
			})
		},
	}
	paymentFlags(c, &cmd.Unit, &cmd.For, &cmd.Note, &cmd.Day)
	shared.MessageFlag(c, &cmd.Message)
	return c
}

// acceptFlags holds the flags of "accept".
type acceptFlags struct {
	always, byHand, rules bool
	unit, note            string
	from                  []string
}

func acceptCmd(t *cli.Terminal) *cobra.Command {
	var f acceptFlags
	c := &cobra.Command{
		Use: "accept ID | accept --always MAX [--unit U] [--from NAME]… | " +
			"accept --by-hand [--unit U] | accept --rules",
		Short:             "Accept a payment, pay a request, or set up auto-accept",
		ValidArgsFunction: t.CompleteWith(completePayments), Example: `coop accept k3fabcde
coop accept --always 20 --unit euro`,
		Args: cli.Args(cobra.MaximumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			switch {
			case f.rules && len(a) == 0:
				return showAutoAccept(t, c.Context())
			case f.always && len(a) == 1:
				cmd := payments.AcceptAlways{Max: a[0], Unit: f.unit, From: f.from}
				return t.Sign(c.Context(), cmd, t.Tr("payments up to %s are now accepted automatically", a[0]))
			case f.byHand && len(a) == 0:
				return disableAutoAccept(t, c.Context(), f.unit)
			case !f.always && !f.byHand && !f.rules && len(a) == 1:
				return t.SignAndDescribe(c.Context(), payments.Accept{Payment: a[0], Note: f.note},
					func(m api.CommandResult) string {
						return describeAcceptance(t, m)
					})
			}
			return cli.UsageError("usage: %s", cli.UsageLine(c))
		},
	}
	c.Flags().BoolVar(&f.always, "always", false, "automatically accept payments up to MAX")
	c.Flags().BoolVar(&f.byHand, "by-hand", false, "turn off auto-accept, for one currency or for all")
	c.Flags().BoolVar(&f.rules, "rules", false, "show your auto-accept settings")
	cli.AtMostOne(c, "always", "by-hand", "rules")
	cli.UnitFlag(c, &f.unit)
	c.Flags().StringArrayVar(&f.from, "from", nil, "auto-accept only from this person (repeatable)")
	noteFlag(c, &f.note)
	return c
}

func disableAutoAccept(t *cli.Terminal, ctx context.Context, unit string) error {
	did := t.Tr("auto-accept is off")
	if unit != "" {
		did = t.Tr("auto-accept is off for %s", unit)
	}
	return t.Sign(ctx, payments.AcceptByHand{Unit: unit}, did)
}

// showAutoAccept prints the user's auto-accept rules.
func showAutoAccept(t *cli.Terminal, ctx context.Context) error {
	return cli.CallAndPrint(t, ctx, booksapi.RulesRoute, api.Nothing{}, func(out booksapi.RulesResponse) {
		var rows [][]string
		for _, r := range out.Rules {
			from := t.Tr("anyone")
			if len(r.From) > 0 {
				from = cli.JoinNames(r.From)
			}
			rows = append(rows, []string{t.Number(r.Max), t.Unit(r.Unit), from})
		}
		t.PrintTable([]string{"UP TO", "CURRENCY", "FROM"}, rows)
		if len(rows) == 0 {
			t.Note("auto-accept is off")
		}
	})
}

// describeAcceptance describes the result of "accept", which either received a payment or paid a request.
func describeAcceptance(t *cli.Terminal, m api.CommandResult) string {
	return describePayment(t, m, func(p api.Payment) string {
		if p.Pays != nil {
			return t.Tr("paid %s to %s as requested", p.Sum, p.To.Name) + cli.NoteSuffix(p.Note)
		}
		return t.Tr("accepted %s from %s", p.Sum, p.From.Name) + cli.NoteSuffix(p.Note)
	})
}

func declineCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "decline ID", Short: "Decline a payment or a request",
		ValidArgsFunction: t.CompleteWith(completePayments),
	}, func(cmd *payments.Decline, in *cli.Inputs) {
		in.Required(&cmd.Payment)
		noteFlag(in.Cmd, &cmd.Note)
		shared.MessageFlag(in.Cmd, &cmd.Message)
	}, "declined")
}

func cancelCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "cancel ID", Short: "Cancel your pending payment or request",
		ValidArgsFunction: t.CompleteWith(completePayments),
	}, func(cmd *payments.Cancel, in *cli.Inputs) {
		in.Required(&cmd.Payment)
		noteFlag(in.Cmd, &cmd.Note)
	}, "cancelled")
}

func completePayments(t *cli.Terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := cli.CallRoute(t, ctx, booksapi.PaymentsRoute, booksapi.PaymentsRequest{})
	for _, p := range all.Payments {
		what := fmt.Sprintf("%s → %s %s %s", p.From.Name, p.To.Name, p.Amount, p.Unit)
		out = append(out, cobra.CompletionWithDesc(p.ID.Short(), cli.Line(what)))
	}
	return out, err
}

func noteFlag(c *cobra.Command, note *string) {
	c.Flags().StringVar(note, "note", "", "a note, which everyone can read and which cannot be erased")
}
