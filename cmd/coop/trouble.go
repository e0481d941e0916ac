package main

import (
	"encoding/base64"
	"fmt"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

func troubleCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "trouble", Short: "List conflicts and rule violations",
		GroupID: "node", Args: args(cobra.NoArgs),
		Long: `Lists problems such as devices that sent conflicting records, payments that exceeded a
credit limit, contradictory votes, overused invitations and failed consistency checks. Many
happen by accident when people work offline. Harmless ones are listed separately.

For an explanation and the signed records, use "coop trouble show ID".`,
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.TroubleL, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printTroubles(out) })
		},
	}
	c.AddCommand(&cobra.Command{
		Use: "show ID", Short: "Explain a problem and show its signed records",
		Args: args(cobra.ExactArgs(1)),
		Long: `Shows what happened, what it means and what to do. With --json, the output includes the
signed records in base64, so that anyone can check the signatures.`,
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.TroubleR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printTrouble(out) })
		},
	})
	return c
}

// printTroubles prints the reports. A terminal gets the harmless ones in a second table, and a pipe gets one list.
func (t *terminal) printTroubles(out api.TroublesA) {
	var listed, harmless []api.Trouble
	for _, r := range out.Troubles {
		if r.Harmless && t.forPerson() {
			harmless = append(harmless, r)
		} else {
			listed = append(listed, r)
		}
	}
	t.printTroubleTable(listed)
	if len(harmless) > 0 {
		if len(listed) > 0 {
			fmt.Fprintln(t.out)
		}
		fmt.Fprintln(t.out, t.tr("Harmless (no action needed):"))
		t.printTroubleTable(harmless)
	}
	if older := out.Total - len(out.Troubles); older > 0 {
		t.note("  older reports not shown: %d", older)
	}
	for _, p := range out.Peers {
		t.note("  on this computer, %s: %s", t.when(p.Time), said(p.What))
	}
	switch {
	case len(listed) > 0:
		t.note("  next: %s", "coop problems show "+t.id(listed[0].ID.String()))
	case len(out.Peers) == 0 && out.Attention == 0:
		t.note("✓ no problems need attention")
	}
}

func (t *terminal) printTroubleTable(reports []api.Trouble) {
	var rows [][]string
	for _, r := range reports {
		what := line(r.What.Text)
		if r.More > 0 {
			what = t.tr(oneOr(r.More, "%s (and %d more record like it)", "%s (and %d more records like it)"),
				what, r.More)
		}
		rows = append(rows, []string{t.id(r.ID.String()), r.Kind, t.when(r.Time), nameOf(r.Member), what})
	}
	if len(rows) > 0 {
		t.table([]string{"ID", forPrograms, "WHEN", "WHO", "WHAT HAPPENED"}, rows)
	}
}

func (t *terminal) printTrouble(r api.Trouble) {
	fmt.Fprintln(t.out, line(r.What.Text))
	if r.Device != "" {
		t.fields("by", t.deviceWithOwner(r.Member, r.Device),
			"when", t.tr("%s, by that device's clock", t.when(r.Time)))
	} else {
		t.fields("when", t.when(r.Time))
	}
	t.fields("meaning", r.Means.Text, "what to do", r.Do.Text)
	for _, f := range r.Fields {
		fmt.Fprintf(t.out, "\n%s\n", t.label(f.Field))
		t.fields("shown", f.Here, "expected", f.Automerge)
	}
	if r.More > 0 {
		t.fields("similar", t.tr("%s. The latest are below, and `coop log` lists all", t.countRecords(r.More)))
	}
	for _, s := range r.Evidence {
		fmt.Fprintln(t.out)
		t.signedRecord(s)
	}
	for _, s := range r.Others {
		fmt.Fprintf(t.out, "\n%s\n", s.ID)
		t.fields("action", s.Says.Text, "result", t.describeOutcome(s))
	}
}

// deviceWithOwner names a device with its owner, as in "Bo (desk)".
func (t *terminal) deviceWithOwner(who *api.Who, device string) string {
	if who == nil {
		return t.tr("unknown device %s", device)
	}
	return who.Name + " (" + device + ")"
}

// describeOutcome says whether the rules accepted a record.
func (t *terminal) describeOutcome(s api.Signed) string {
	if s.Problem != nil {
		return t.tr("rejected: %s", s.Problem.Text)
	}
	return t.tr("valid")
}

// signedRecord prints a record with the key and the signature needed to check it.
func (t *terminal) signedRecord(s api.Signed) {
	status, result := t.word("pending"), t.describeOutcome(s)
	switch {
	case !s.Held:
		status, result = t.tr("not stored here; another device showed proof that it was signed"), t.tr("unknown")
	case s.Batch > 0:
		status = t.tr("confirmed (batch %d)", s.Batch)
	}
	fmt.Fprintln(t.out, s.ID)
	t.fields("action", s.Says.Text,
		"signed by", t.tr("%s, record no. %d, %s by that device's clock",
			t.deviceWithOwner(s.Member, s.Device), s.Seq, t.when(s.Time)),
		"status", status, "result", result,
		"key", s.Key.String(), "signature", base64.StdEncoding.EncodeToString(s.Signature))
}
