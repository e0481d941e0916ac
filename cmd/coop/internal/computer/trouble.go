package computer

import (
	"encoding/base64"
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

func troubleCmd(t *cli.Terminal) *cobra.Command {
	c := cli.ListCmd(t, computerapi.TroublesRoute, printTroubles, &cobra.Command{
		Use: "trouble", Short: "List conflicts and rule violations", Aliases: []string{"problems"},
		Long: `Lists problems such as devices that sent conflicting records, payments that exceeded a
credit limit, contradictory votes, overused invitations and failed consistency checks. Many
happen by accident when people work offline. Harmless ones are listed separately.

For an explanation and the signed records, use "coop trouble show ID".`,
	}, nil)
	c.AddCommand(cli.QueryCmd(t, computerapi.TroubleRoute, printTrouble, &cobra.Command{
		Use: "show ID", Short: "Explain a problem and show its signed records",
		Long: `Shows what happened, what it means and what to do. With --json, the output includes the
signed records in base64, so that anyone can check the signatures.`,
	}, cli.BindID))
	return c
}

// printTroubles prints the reports. A terminal gets the harmless ones in a second table, and a pipe gets one list.
func printTroubles(t *cli.Terminal, out computerapi.TroublesResponse) {
	out = cli.Limited(t, out)
	var listed, harmless []computerapi.Trouble
	for _, r := range out.Troubles {
		if r.Harmless && t.ForPerson() {
			harmless = append(harmless, r)
		} else {
			listed = append(listed, r)
		}
	}
	printTroubleTable(t, listed)
	if len(harmless) > 0 {
		if len(listed) > 0 {
			fmt.Fprintln(t.Out)
		}
		fmt.Fprintln(t.Out, t.Tr("Harmless (no action needed):"))
		printTroubleTable(t, harmless)
	}
	if older := out.Total - len(out.Troubles); older > 0 {
		t.Note("  older reports not shown: %d", older)
	}
	for _, p := range out.Peers {
		t.Note("  on this computer, %s: %s", t.When(p.Time), cli.FormatMessage(p.What))
	}
	switch {
	case len(listed) > 0:
		t.Note("  next: %s", "coop problems show "+t.ID(listed[0].ID.String()))
	case len(out.Peers) == 0 && out.Attention == 0:
		t.Note("✓ no problems need attention")
	}
}

func printTroubleTable(t *cli.Terminal, reports []computerapi.Trouble) {
	var rows [][]string
	for _, r := range reports {
		what := cli.Line(r.What.Text)
		if r.More > 0 {
			what = t.Tr(cli.Pluralize(r.More, "%s (and %d more record like it)", "%s (and %d more records like it)"),
				what, r.More)
		}
		rows = append(rows, []string{t.ID(r.ID.String()), r.Kind, t.When(r.Time), cli.NameOf(r.Member), what})
	}
	if len(rows) > 0 {
		t.PrintTable([]string{"ID", cli.PipeOnly, "WHEN", "WHO", "WHAT HAPPENED"}, rows)
	}
}

func printTrouble(t *cli.Terminal, r computerapi.Trouble) {
	fmt.Fprintln(t.Out, cli.Line(r.What.Text))
	if r.Device != "" {
		t.PrintFields("by", deviceWithOwner(t, r.Member, r.Device),
			"when", t.Tr("%s, by that device's clock", t.When(r.Time)))
	} else {
		t.PrintFields("when", t.When(r.Time))
	}
	t.PrintFields("meaning", r.Means.Text, "what to do", r.Do.Text)
	for _, f := range r.Fields {
		fmt.Fprintf(t.Out, "\n%s\n", t.Label(f.Field))
		t.PrintFields("shown", f.Here, "expected", f.Automerge)
	}
	if r.More > 0 {
		t.PrintFields("similar", t.Tr("%s. The latest are below, and `coop log` lists all", t.CountRecords(r.More)))
	}
	for _, s := range r.Evidence {
		fmt.Fprintln(t.Out)
		printSignedRecord(t, s)
	}
	for _, s := range r.Others {
		fmt.Fprintf(t.Out, "\n%s\n", s.ID)
		t.PrintFields("action", s.Says.Text, "result", describeOutcome(t, s))
	}
}

// deviceWithOwner names a device with its owner, as in "Bo (desk)".
func deviceWithOwner(t *cli.Terminal, who *api.Who, device string) string {
	if who == nil {
		return t.Tr("unknown device %s", device)
	}
	return who.Name + " (" + device + ")"
}

// describeOutcome says whether the rules accepted a record.
func describeOutcome(t *cli.Terminal, s computerapi.Signed) string {
	if s.Problem != nil {
		return t.Tr("rejected: %s", s.Problem.Text)
	}
	return t.Tr("valid")
}

// printSignedRecord prints a record with the key and the signature needed to check it.
func printSignedRecord(t *cli.Terminal, s computerapi.Signed) {
	status, result := t.Word("pending"), describeOutcome(t, s)
	switch {
	case !s.Held:
		status, result = t.Tr("not stored here; another device showed proof that it was signed"), t.Tr("unknown")
	case s.Batch > 0:
		status = t.Tr("confirmed (batch %d)", s.Batch)
	}
	fmt.Fprintln(t.Out, s.ID)
	t.PrintFields("action", s.Says.Text,
		"signed by", t.Tr("%s, record no. %d, %s by that device's clock",
			deviceWithOwner(t, s.Member, s.Device), s.Seq, t.When(s.Time)),
		"status", status, "result", result,
		"key", s.Key.String(), "signature", base64.StdEncoding.EncodeToString(s.Signature))
}
