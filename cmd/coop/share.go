package main

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func shareCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "share", Aliases: []string{"shares"}, GroupID: "books",
		Short: "Buy, transfer and return member shares",
	}
	query := func(print func(api.SharesA)) func(*cobra.Command, []string) error {
		return func(c *cobra.Command, a []string) error {
			return printAnswer(t, c.Context(), api.SharesR, api.WhoQ{Who: strings.Join(a, "")}, print)
		}
	}
	c.AddCommand(&cobra.Command{
		Use: "list", Aliases: []string{"register"}, Args: args(cobra.NoArgs), RunE: query(t.printShareRegister),
		Short: "Show the share register",
	}, &cobra.Command{
		Use: "show [WHO]", Args: args(cobra.MaximumNArgs(1)), RunE: query(t.printShareMovements),
		Short: "Show how someone's shares have changed",
	}, shareBuyCmd(t), shareTransferCmd(t), shareReturnCmd(t))
	return c
}

func (t *terminal) wholeNumber(n int64) string { return t.number(strconv.FormatInt(n, 10)) }

func (t *terminal) printShareRegister(out api.SharesA) {
	if len(out.Classes) == 0 {
		t.note("The co-op has no member shares.")
		return
	}
	var rows [][]string
	for _, c := range out.Classes {
		t.note("%s: %s each, %d issued", c.Code, t.sum(c.Price, c.Unit), c.Issued)
		for _, h := range c.Register {
			rows = append(rows, []string{
				h.Who.Name, h.Class, t.wholeNumber(h.Count), t.wholeNumber(h.Returning), t.number(h.Value),
				t.unit(h.Unit),
			})
		}
	}
	t.table([]string{"NAME", "CLASS", "SHARES", "RETURNING", "VALUE", "CURRENCY"}, rows)
}

func (t *terminal) printShareMovements(out api.SharesA) {
	var rows [][]string
	for _, c := range out.Classes {
		for _, m := range c.Movements {
			rows = append(rows, []string{
				t.id(m.Act.String()), t.when(m.Time), c.Code, t.wholeNumber(m.Change), t.wholeNumber(m.Count), m.Kind,
				t.describeShareMovement(m),
			})
		}
	}
	t.table([]string{"ID", "WHEN", "CLASS", "CHANGE", "SHARES", forPrograms, ""}, rows)
	for _, c := range out.Classes {
		for _, n := range c.Notices {
			t.note("being returned: %d (%s), at the end of period %d or later", n.Count, c.Code, n.Due)
		}
	}
}

func (t *terminal) describeShareMovement(m api.ShareMovement) string {
	switch {
	case m.Other != nil:
		return m.Other.Name
	case m.Kind == "purchase":
		return t.tr("bought")
	case m.Kind == "dividend":
		return t.tr("from a dividend")
	}
	return t.tr("returned to the co-op")
}

func shareClassFlag(c *cobra.Command, class *string) {
	c.Flags().StringVar(class, "class", "", "the class of shares, if the co-op has several")
}

func shareBuyCmd(t *terminal) *cobra.Command {
	var w wish.BuyShares
	c := &cobra.Command{
		Use: "buy COUNT", Args: args(cobra.ExactArgs(1)),
		Short: "Buy shares with money from your account",
		RunE: func(c *cobra.Command, a []string) error {
			w.Count = a[0]
			return t.make(c.Context(), w, t.tr("shares bought"), "coop share show")
		},
	}
	shareClassFlag(c, &w.Class)
	return c
}

func shareTransferCmd(t *terminal) *cobra.Command {
	var w wish.TransferShares
	c := &cobra.Command{
		Use: "transfer WHO COUNT", Args: args(cobra.ExactArgs(2)),
		Short: "Give shares to another member, without payment",
		RunE: func(c *cobra.Command, a []string) error {
			w.Who, w.Count = a[0], a[1]
			return t.make(c.Context(), w, t.tr("shares transferred"))
		},
	}
	shareClassFlag(c, &w.Class)
	return c
}

func shareReturnCmd(t *terminal) *cobra.Command {
	var w wish.ReturnShares
	c := &cobra.Command{
		Use: "return COUNT", Args: args(cobra.ExactArgs(1)),
		Short: "Give notice to have shares repaid",
		RunE: func(c *cobra.Command, a []string) error {
			w.Count = a[0]
			return t.make(c.Context(), w, t.tr("notice given"), "coop share show")
		},
	}
	shareClassFlag(c, &w.Class)
	c.Flags().BoolVar(&w.Gift, "gift", false, "let the co-op keep their price")
	return c
}
