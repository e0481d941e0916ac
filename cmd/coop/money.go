package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func payCmd(t *terminal) *cobra.Command {
	var w wish.Pay
	var look bool
	c := &cobra.Command{
		SuggestFor: []string{"send", "transfer"},
		Use:        "pay WHO AMOUNT [--unit UNIT]", Short: "Pay somebody, or the treasury",
		GroupID: "trade", Args: args(cobra.ExactArgs(2)),
		Example: `coop pay Bo 1.5 --unit hour --note "wheel fixed"`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Who, w.Amount = a[0], a[1]
			if look {
				return t.look(c.Context(), w)
			}
			return t.pay(c.Context(), w)
		},
	}
	paymentFlags(c, &w.Unit, &w.For, &w.Note)
	c.Flags().BoolVar(&look, "dry-run", false, "only say whether it could be paid now")
	return c
}

// paymentFlags are common to pay and request.
func paymentFlags(c *cobra.Command, unit, about, note *string) {
	c.Flags().StringVar(unit, "unit", "", "unit of the amount (default: the co-op's first)")
	c.Flags().StringVar(about, "for", "", "id of the listing or proposal it is for")
	c.Flags().StringVar(note, "note", "", "a line to whom it goes to")
}

// look says whether a payment could be made, and makes none.
func (t *terminal) look(ctx context.Context, w wish.Pay) error {
	if err := t.try(ctx, w); err != nil {
		return err
	}
	return t.answer(api.Nothing{}, func() {
		t.note("✓ you can pay %s %s now. Nothing was done: this was --dry-run", w.Who, w.Amount)
	})
}

func (t *terminal) pay(ctx context.Context, w wish.Pay) error {
	m, err := t.do(ctx, w)
	if err != nil {
		return err
	}
	if p := m.Payment; p != nil && p.Status == "pending" {
		return t.made(m, fmt.Sprintf("set aside %s for %s", p.Sum, p.To.Name),
			"it is theirs once they accept it; to take it back until then: coop cancel ID")
	}
	// The treasury, or a standing rule, took it.
	return t.made(m, moved(m, func(p api.Payment) string { return fmt.Sprintf("paid %s %s", p.To.Name, p.Sum) }))
}

// moved says what came of a wish about money. There is no payment where --once names one that
// was made before and has no effect any more.
func moved(m api.Made, did func(api.Payment) string) string {
	if m.Payment == nil {
		return "done before, and without effect since: coop trouble says why"
	}
	return did(*m.Payment)
}

func requestCmd(t *terminal) *cobra.Command {
	var w wish.Request
	c := &cobra.Command{
		Use: "request WHO AMOUNT [--unit UNIT]", Short: "Ask somebody for a payment",
		GroupID: "trade", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Who, w.Amount = a[0], a[1]
			return t.makeSaying(c.Context(), w, func(m api.Made) string {
				return moved(m, func(p api.Payment) string {
					return fmt.Sprintf("asked %s for %s", p.From.Name,
						p.Sum)
				})
			})
		},
	}
	paymentFlags(c, &w.Unit, &w.For, &w.Note)
	return c
}

// accepting is what is typed to accept payments: one, or all of a kind beforehand.
type accepting struct {
	always, byHand, rules bool
	unit, note            string
	from                  []string
}

func acceptCmd(t *terminal) *cobra.Command {
	var f accepting
	c := &cobra.Command{
		Use: "accept ID | accept --always MAX [--unit U] [--from NAME]… | " +
			"accept --by-hand [--unit U] | accept --rules",
		Short:   "Accept a payment, pay a request, or accept payments by themselves",
		GroupID: "trade", Args: args(cobra.MaximumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			switch {
			case f.rules && len(a) == 0:
				return t.showRules(c.Context())
			case f.always && len(a) == 1:
				w := wish.AcceptAlways{Max: a[0], Unit: f.unit, From: f.from}
				return t.make(c.Context(), w, "from now on payments up to "+a[0]+" are accepted by themselves")
			case f.byHand && len(a) == 0:
				return t.acceptByHand(c.Context(), f.unit)
			case !f.always && !f.byHand && !f.rules && len(a) == 1:
				return t.makeSaying(c.Context(), wish.Accept{Payment: a[0], Note: f.note}, accepted)
			}
			return usage("usage: %s", usageLine(c))
		},
	}
	c.Flags().BoolVar(&f.always, "always", false, "accept payments up to this amount by themselves")
	c.Flags().BoolVar(&f.byHand, "by-hand", false, "end --always, in one unit or in all")
	c.Flags().BoolVar(&f.rules, "rules", false, "show what is accepted by itself")
	atMostOne(c, "always", "by-hand", "rules")
	c.Flags().StringVar(&f.unit, "unit", "", "unit of the amount (default: the co-op's first)")
	c.Flags().StringArrayVar(&f.from, "from", nil, "only from this person")
	c.Flags().StringVar(&f.note, "note", "", "a line to whom it came from")
	return c
}

func (t *terminal) acceptByHand(ctx context.Context, unit string) error {
	did := "every payment waits for you"
	if unit != "" {
		did = "every payment in " + unit + " waits for you"
	}
	return t.make(ctx, wish.AcceptByHand{Unit: unit}, did)
}

// showRules shows what is accepted by itself.
func (t *terminal) showRules(ctx context.Context) error {
	out, err := ask(t, ctx, api.RulesR, api.Nothing{})
	if err != nil {
		return err
	}
	return t.answer(out, func() {
		var rows [][]string
		for _, r := range out.Rules {
			from := "anyone"
			if len(r.From) > 0 {
				from = names(r.From)
			}
			rows = append(rows, []string{r.Max, r.Unit, from})
		}
		t.table([]string{"UP TO", "UNIT", "FROM"}, rows)
		if len(rows) == 0 {
			t.note("every payment waits for you")
		}
	})
}

// accepted says whether a payment was taken or a request paid.
func accepted(m api.Made) string {
	return moved(m, func(p api.Payment) string {
		if p.Pays != nil {
			return fmt.Sprintf("paid %s to %s, who asked for it%s", p.Sum, p.To.Name, noted(p.Note))
		}
		return fmt.Sprintf("accepted %s from %s%s", p.Sum, p.From.Name, noted(p.Note))
	})
}

// noted is what somebody wrote beside a payment, behind what is said of it.
func noted(note string) string {
	if note == "" {
		return ""
	}
	return fmt.Sprintf(" (%q)", line(note))
}

func declineCmd(t *terminal) *cobra.Command {
	var w wish.Decline
	c := &cobra.Command{
		Use: "decline ID", Short: "Decline a payment or a request", GroupID: "trade", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Payment = a[0]
			return t.make(c.Context(), w, "declined")
		},
	}
	c.Flags().StringVar(&w.Note, "note", "", "why")
	return c
}

func cancelCmd(t *terminal) *cobra.Command {
	var w wish.Cancel
	c := &cobra.Command{
		Use: "cancel ID", Short: "Take back a payment or request nobody has answered",
		GroupID: "trade", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Payment = a[0]
			return t.make(c.Context(), w, "cancelled")
		},
	}
	c.Flags().StringVar(&w.Note, "note", "", "why")
	return c
}
