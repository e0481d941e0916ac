package main

import (
	"context"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func periodCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "period", Aliases: []string{"periods"}, GroupID: "books",
		Short: "Close and audit accounting periods",
	}
	list := &cobra.Command{
		Use: "list", Short: "List the periods, latest first", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			return printAnswer(t, c.Context(), api.PeriodsR, api.Nothing{}, t.printPeriods)
		},
	}
	show := &cobra.Command{
		Use: "show NUMBER", Short: "Show every account's figures in a period", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return printAnswer(t, c.Context(), api.PeriodR, api.IDQ{ID: a[0]}, t.printPeriod)
		},
	}
	c.AddCommand(list, show, periodStartCmd(t), periodCloseCmd(t), periodSignCmd(t))
	return c
}

func (t *terminal) periodStatus(p api.Period) string {
	switch {
	case !t.forPerson():
		return p.Status
	case p.Status == "open":
		return t.tr("in progress")
	case p.Status == "closed":
		return t.tr("awaiting audit")
	}
	return t.tr("audited")
}

func (t *terminal) printPeriods(out api.PeriodsA) {
	if len(out.Periods) == 0 {
		t.note("The co-op has no periods yet. Propose them with: coop period start MONTH")
		return
	}
	var rows [][]string
	for _, p := range out.Periods {
		rows = append(rows, []string{strconv.Itoa(p.Number), p.From, p.To, t.periodStatus(p)})
	}
	t.table([]string{"PERIOD", "FIRST DAY", "LAST DAY", "STATUS"}, rows)
}

func (t *terminal) printPeriod(p api.PeriodA) {
	t.note("Period %d, %s to %s: %s", p.Number, p.From, p.To, t.periodStatus(p.Period))
	var rows [][]string
	for _, a := range p.Accounts {
		rows = append(rows, []string{
			t.accountName(a.Who), t.number(a.Opening), t.number(a.In), t.number(a.Out), t.number(a.Closing),
			t.number(a.Levies), t.unit(a.Unit),
		})
	}
	t.table([]string{"NAME", "OPENING", "IN", "OUT", "CLOSING", "LEVIES", "CURRENCY"}, rows)
	if p.Digest != nil {
		t.note("checksum of the closing balances: %s", p.Digest.String())
	}
	for _, s := range p.Signatures {
		t.note("✓ signed by %s (%s) %s", s.Auditor.Name, t.when(s.Time), line(s.Note))
	}
	if p.MaySign {
		t.note("if the books are correct, sign them: coop period sign %d", p.Number)
	}
}

func periodStartCmd(t *terminal) *cobra.Command {
	var w wish.ProposePeriods
	c := &cobra.Command{
		Use: "start MONTH [--months N]", Args: args(cobra.ExactArgs(1)),
		Short:   "Propose when periods start and how long they are",
		Example: "coop period start 2027-01 --months 3",
		RunE: func(c *cobra.Command, a []string) error {
			w.First, w.Title = a[0], t.tr("Accounting periods")
			return t.make(c.Context(), w, "proposal opened", voteHint)
		},
	}
	c.Flags().IntVar(&w.Months, "months", 1, "the length of a period, from 1 to 12 months")
	return c
}

func periodCloseCmd(t *terminal) *cobra.Command {
	var w wish.ClosePeriod
	c := &cobra.Command{
		Use: "close [NUMBER] [--early]", Args: args(cobra.MaximumNArgs(1)),
		Short: "End the open period, as a teller",
		Long: `A period closes when more than half of the tellers have ended it. Running computers do
that by themselves when its last month is over. Closing charges the levies and cannot be undone.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Period = strings.Join(a, "")
			return t.closePeriod(c.Context(), w)
		},
	}
	c.Flags().BoolVar(&w.Early, "early", false, "end it although its last month is not over")
	return c
}

func (t *terminal) closePeriod(ctx context.Context, w wish.ClosePeriod) error {
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		before, err := api.Ask(ctx, c, api.PeriodsR, api.Nothing{})
		if err != nil {
			return err
		}
		m, err := c.Do(ctx, w)
		if err != nil {
			return err
		}
		after, err := api.Ask(ctx, c, api.PeriodsR, api.Nothing{})
		if err == nil && len(after.Periods) > len(before.Periods) {
			return t.made(m, t.tr("period %d closed", len(before.Periods)))
		}
		return t.made(m, t.tr("recorded; the period closes when most tellers have ended it"))
	})
}

func periodSignCmd(t *terminal) *cobra.Command {
	var w wish.SignPeriod
	c := &cobra.Command{
		Use: "sign NUMBER", Args: args(cobra.ExactArgs(1)),
		Short:   "Approve a closed period and all earlier ones, as an auditor",
		Example: `coop period sign 4 --note "compared with the bank statements"`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Period = a[0]
			return t.make(c.Context(), w, t.tr("period signed"))
		},
	}
	c.Flags().StringVar(&w.Note, "note", "", "what you checked or found")
	c.Flags().StringVar(&w.Digest, "checksum", "", "sign only if the period has this checksum")
	return c
}
