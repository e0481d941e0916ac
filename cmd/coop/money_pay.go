package main

import (
	"context"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func payCmd(t *terminal) *cobra.Command {
	var w wish.Pay
	var look bool
	c := &cobra.Command{
		SuggestFor: []string{"send", "transfer"},
		Use:        "pay WHO AMOUNT [--unit UNIT]", Short: "Pay a person or the treasury",
		ValidArgsFunction: t.completeWith(completePeople),
		GroupID:           "trade", Args: args(cobra.ExactArgs(2)),
		Example: `coop pay Bo 1.5 --unit hour --note "wheel fixed"`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Who, w.Amount = a[0], a[1]
			if look {
				return previewPayment(t, c.Context(), w)
			}
			return sendPayment(t, c.Context(), w)
		},
	}
	paymentFlags(c, &w.Unit, &w.For, &w.Note)
	c.Flags().BoolVar(&look, "dry-run", false, "check the payment and show your new balance without sending it")
	return c
}

// paymentFlags adds the flags that "pay" and "request" share.
func paymentFlags(c *cobra.Command, unit, about, note *string) {
	unitFlag(c, unit)
	c.Flags().StringVar(about, "for", "", "ID of the listing or proposal that the payment is for")
	noteFlag(c, note)
}

// previewPayment checks a payment without sending it. It shows the projected balance, and warns of a likely duplicate.
func previewPayment(t *terminal, ctx context.Context, w wish.Pay) error {
	if err := t.try(ctx, w); err != nil {
		return err
	}
	p, err := callRoute(t, ctx, api.PreviewR, api.PreviewQ{Who: w.Who, Amount: w.Amount, Unit: w.Unit})
	if err != nil {
		return err
	}
	return t.printResult(api.Nothing{}, func() {
		t.note("✓ you can pay %s to %s. Nothing was sent (--dry-run)", t.sum(p.Amount, p.Unit), t.accountName(p.Who))
		if p.Levies != nil {
			noteLevies(t, *p.Levies, p.Unit)
		}
		t.note("  your balance after this and your pending payments: %s", t.sum(p.Projected, p.Unit))
		t.warn(p.Warning)
		if earlier := p.Duplicate; earlier != nil {
			t.note("! possible duplicate: you already sent this amount to %s (%s, payment %s)",
				t.accountName(p.Who), t.when(earlier.Time), earlier.ID.Short())
		}
	})
}

func sendPayment(t *terminal, ctx context.Context, w wish.Pay) error {
	m, err := t.do(ctx, w)
	if err != nil {
		return err
	}
	if m.Payment != nil && !t.json {
		defer noteLevies(t, m.Payment.Levies, m.Payment.Unit)
	}
	if p := m.Payment; p != nil && p.Status == "pending" {
		return t.printSigned(m, t.tr("sent %s to %s, awaiting acceptance", p.Sum, p.To.Name),
			"you can cancel it until it is accepted: coop cancel ID")
	}
	// The treasury or an auto-accept rule accepted it at once.
	return t.printSigned(m, describePayment(t, m, func(p api.Payment) string {
		return t.tr("paid %s to %s", p.Sum, t.accountName(p.To))
	}))
}

// noteLevies lists the trade levies that a payment costs on top of its amount.
func noteLevies(t *terminal, levies []api.LevyCharge, unit string) {
	for _, l := range levies {
		t.note("  plus %s to %s: %s", t.sum(l.Amount, unit), t.accountName(l.To), line(l.Name))
	}
}

// describePayment describes the payment that a command made. There is none if --once repeats a command that has since
// been rejected.
func describePayment(t *terminal, m api.Made, describe func(api.Payment) string) string {
	if m.Payment == nil {
		return t.tr("this was already submitted and has since been rejected. See `coop problems`")
	}
	return describe(*m.Payment)
}

func requestCmd(t *terminal) *cobra.Command {
	var w wish.Request
	c := &cobra.Command{
		Use: "request WHO AMOUNT [--unit UNIT]", Short: "Request a payment",
		ValidArgsFunction: t.completeWith(completePeople), Example: `coop request Bo 4.50 --unit euro --note "bread"`,
		GroupID: "trade", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Who, w.Amount = a[0], a[1]
			return t.signAndDescribe(c.Context(), w, func(m api.Made) string {
				return describePayment(t, m, func(p api.Payment) string {
					return t.tr("requested %s from %s", p.Sum, p.From.Name)
				})
			})
		},
	}
	paymentFlags(c, &w.Unit, &w.For, &w.Note)
	return c
}

// acceptFlags holds the flags of "accept".
type acceptFlags struct {
	always, byHand, rules bool
	unit, note            string
	from                  []string
}

func acceptCmd(t *terminal) *cobra.Command {
	var f acceptFlags
	c := &cobra.Command{
		Use: "accept ID | accept --always MAX [--unit U] [--from NAME]… | " +
			"accept --by-hand [--unit U] | accept --rules",
		Short:             "Accept a payment, pay a request, or set up auto-accept",
		ValidArgsFunction: t.completeWith(completePayments), Example: `coop accept k3fabcde
coop accept --always 20 --unit euro`,
		GroupID: "trade", Args: args(cobra.MaximumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			switch {
			case f.rules && len(a) == 0:
				return showAutoAccept(t, c.Context())
			case f.always && len(a) == 1:
				w := wish.AcceptAlways{Max: a[0], Unit: f.unit, From: f.from}
				return t.sign(c.Context(), w, t.tr("payments up to %s are now accepted automatically", a[0]))
			case f.byHand && len(a) == 0:
				return disableAutoAccept(t, c.Context(), f.unit)
			case !f.always && !f.byHand && !f.rules && len(a) == 1:
				return t.signAndDescribe(c.Context(), wish.Accept{Payment: a[0], Note: f.note},
					func(m api.Made) string {
						return describeAcceptance(t, m)
					})
			}
			return usage("usage: %s", usageLine(c))
		},
	}
	c.Flags().BoolVar(&f.always, "always", false, "automatically accept payments up to MAX")
	c.Flags().BoolVar(&f.byHand, "by-hand", false, "turn off auto-accept, for one currency or for all")
	c.Flags().BoolVar(&f.rules, "rules", false, "show your auto-accept settings")
	atMostOne(c, "always", "by-hand", "rules")
	unitFlag(c, &f.unit)
	c.Flags().StringArrayVar(&f.from, "from", nil, "auto-accept only from this person (repeatable)")
	noteFlag(c, &f.note)
	return c
}

func disableAutoAccept(t *terminal, ctx context.Context, unit string) error {
	did := t.tr("auto-accept is off")
	if unit != "" {
		did = t.tr("auto-accept is off for %s", unit)
	}
	return t.sign(ctx, wish.AcceptByHand{Unit: unit}, did)
}

// showAutoAccept prints the user's auto-accept rules.
func showAutoAccept(t *terminal, ctx context.Context) error {
	return callAndPrint(t, ctx, api.RulesR, api.Nothing{}, func(out api.RulesA) {
		var rows [][]string
		for _, r := range out.Rules {
			from := t.tr("anyone")
			if len(r.From) > 0 {
				from = joinNames(r.From)
			}
			rows = append(rows, []string{t.number(r.Max), t.unit(r.Unit), from})
		}
		t.printTable([]string{"UP TO", "CURRENCY", "FROM"}, rows)
		if len(rows) == 0 {
			t.note("auto-accept is off")
		}
	})
}

// describeAcceptance describes the result of "accept", which either received a payment or paid a request.
func describeAcceptance(t *terminal, m api.Made) string {
	return describePayment(t, m, func(p api.Payment) string {
		if p.Pays != nil {
			return t.tr("paid %s to %s as requested", p.Sum, p.To.Name) + noteSuffix(p.Note)
		}
		return t.tr("accepted %s from %s", p.Sum, p.From.Name) + noteSuffix(p.Note)
	})
}

func declineCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "decline ID", Short: "Decline a payment or a request", GroupID: "trade",
		ValidArgsFunction: t.completeWith(completePayments),
	}, func(w *wish.Decline, in *inputs) {
		in.arg(&w.Payment)
		noteFlag(in.cmd, &w.Note)
	}, "declined")
}

func cancelCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "cancel ID", Short: "Cancel your pending payment or request", GroupID: "trade",
		ValidArgsFunction: t.completeWith(completePayments),
	}, func(w *wish.Cancel, in *inputs) {
		in.arg(&w.Payment)
		noteFlag(in.cmd, &w.Note)
	}, "cancelled")
}
