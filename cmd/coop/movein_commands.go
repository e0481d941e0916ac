package main

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/movein"
	"coop/ui/api"
)

// addMoveinCommands adds the commands for imports from other programs.
func addMoveinCommands(t *terminal, root *cobra.Command) { root.AddCommand(moveInCmd(t)) }

func moveInCmd(t *terminal) *cobra.Command {
	var q api.MoveInQ
	var choices []string
	c := &cobra.Command{
		Use: "move-in PROGRAM FILE|-", Short: "Import from Komunitin, TimeOverflow, Foodsoft or Loomio",
		GroupID: "books", Args: args(cobra.ExactArgs(2)),
		Long: `Reads one exported file. Balances become proposals, articles a catalogue, your own offers
and requests listings, and past transfers and polls drafts that cannot be erased.
Nothing is imported twice, and nothing at all if a row has an error.`,
		Example: "coop move-in timeoverflow members.csv --dry-run",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if err := checkWithoutDevice(q.WithoutDevice, q.Helpers, q.Powers); err != nil {
				return err
			}
			q.From, q.Assign = a[0], map[string]string{}
			for _, typed := range choices {
				key, who, _ := strings.Cut(typed, "=")
				if key == "" || who == "" {
					return usage("--assign needs KEY=WHO, such as 12=Bo, not %q", typed)
				}
				q.Assign[key] = who
			}
			if q.File, err = t.readInput(a[1], movein.MaxBytes); err != nil {
				return err
			}
			if source, err := movein.ParseSource(q.From); err == nil && isLargeInput(q.File) {
				if _, err := movein.Read(q.File, movein.Options{Source: source}); err != nil {
					return err
				}
			}
			return callAndPrint(t, c.Context(), api.MoveInR, q, func(out api.MoveInA) {
				reportMoveIn(t, out, q.DryRun)
			})
		},
	}
	fs := c.Flags()
	bindWithoutDevice(&q.WithoutDevice, &q.Helpers, &q.Powers, &inputs{FlagSet: fs})
	fs.BoolVar(&q.DryRun, "dry-run", false, "preview the import without changing anything")
	fs.StringArrayVar(&choices, "assign", nil, "say whose an account is, as KEY=WHO; KEY=- skips it (repeatable)")
	fs.StringVar(&q.Unit, "unit", "", "currency of the balances or prices")
	fs.StringVar(&q.Supplier, "supplier", "", "supplier whose articles the file lists")
	fs.StringVar(&q.Title, "title", "", "title of the proposals for the balances")
	fs.StringVar(&q.Encoding, "encoding", "", "text encoding of a CSV file, if it is not detected")
	return c
}

func reportMoveIn(t *terminal, out api.MoveInA, dryRun bool) {
	printMoveInRows(t, out)
	for _, d := range out.Documents {
		t.note("entries in the draft %s: %d", d.Title, d.Entries)
	}
	printCatalogueChanges(t, api.StockedA{Catalogues: out.Catalogues})
	n := out.Counts
	t.note("%d new, %d unmatched, %d already imported or proposed", n["new"], n["unmatched"], n["known"]+n["proposed"])
	for _, why := range out.LeftOut {
		t.note("! %s", why.Text)
	}
	if n["unmatched"] > 0 {
		t.note("  import the file again once these people have joined, or use --assign KEY=WHO")
		t.note("  to admit them now as members without a device, add --without-device")
	}
	if n["admitted"] > 0 {
		t.note("  new members without a device: %d", n["admitted"])
	}
	if n["others"] > 0 {
		t.note("  listings that their owners must import themselves: %d", n["others"])
	}
	if out.Proposals > 0 {
		t.note("  proposals to vote on: %d. They change the treasury's balance by %s", out.Proposals,
			t.amount(out.Treasury, out.Unit))
	}
	switch {
	case dryRun:
		t.note("nothing was imported (--dry-run)")
	case len(out.IDs) == 0:
		t.note("✓ there was nothing new to sign")
	case out.Proposals > 0:
		for _, id := range out.IDs {
			t.note("✓ proposed. The balances move once it passes: coop vote %s yes", id.Short())
		}
	default:
		t.note("✓ imported")
	}
	t.warnIfRejected(out.ShutOut)
}

func printMoveInRows(t *terminal, out api.MoveInA) {
	heading := "TITLE"
	if out.Kind == string(movein.KindBalances) {
		heading = "AMOUNT"
	}
	var rows [][]string
	for _, r := range out.Rows {
		what := line(r.Title)
		if r.Amount != "" {
			if what = r.Amount; t.forPerson() {
				what = t.amount(r.Amount, out.Unit)
			}
		}
		rows = append(rows, []string{strconv.Itoa(r.Row), line(r.Key), line(r.Name), what, moveInStatus(t, r.Status),
			line(r.Who)})
	}
	if rows != nil {
		t.printTable([]string{"ROW", "KEY", "NAME", heading, "STATUS", "ACCOUNT"}, rows)
	}
}

func moveInStatus(t *terminal, status string) string {
	if !t.forPerson() {
		return status
	}
	return map[string]string{
		"new": t.tr("new"), "proposed": t.tr("already proposed"), "known": t.tr("already imported"),
		"unmatched": t.tr("unmatched"), "empty": t.tr("nothing to move"), "others": t.tr("someone else's"),
	}[status]
}
