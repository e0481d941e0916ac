package people

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/format/movein"
	"coop/ui/api/allapi"
	"coop/ui/api/ordersapi"
)

// addMoveinCommands adds the commands for imports from other programs.
func addMoveinCommands(t *cli.Terminal, root *cobra.Command) { root.AddCommand(moveInCmd(t)) }

func moveInCmd(t *cli.Terminal) *cobra.Command {
	var q allapi.MoveInRequest
	var choices []string
	c := &cobra.Command{
		Use: "move-in PROGRAM FILE|-", Short: "Import from Komunitin, TimeOverflow, Foodsoft or Loomio",
		Args: cli.Args(cobra.ExactArgs(2)),
		Long: `Reads one exported file. Balances become proposals, articles a catalogue, offers
and requests listings, and past transfers and polls drafts that cannot be erased.
Nothing is imported twice, and nothing at all if a row has an error.`,
		Example: "coop move-in timeoverflow members.csv --day 2026-11-30 --dry-run",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if err := checkWithoutDevice(q.WithoutDevice, q.Helpers, q.Powers); err != nil {
				return err
			}
			q.From, q.Assign = a[0], map[string]string{}
			for _, typed := range choices {
				key, who, _ := strings.Cut(typed, "=")
				if key == "" || who == "" {
					return cli.UsageError("--assign needs KEY=WHO, such as 12=Bo, not %q", typed)
				}
				q.Assign[key] = who
			}
			source, unknown := movein.ParseSource(q.From)
			limit, tooLarge := source.Limit()
			refuse := func([]byte) error { return cmp.Or(unknown, tooLarge) }
			if q.File, err = t.ReadWithin(a[1], int64(limit), refuse); err != nil {
				return err
			}
			if cli.IsLargeInput(q.File) {
				if _, err := movein.Read(q.File, movein.Options{Source: source}, q.Layout); err != nil {
					return err
				}
			}
			return cli.CallAndPrint(t, c.Context(), allapi.MoveInRoute, q, func(out allapi.MoveInResponse) {
				reportMoveIn(t, out, q.DryRun)
				if out.Proposals > 0 && q.Day == "" {
					t.Note("  the balances count from the day of the vote. If you have older slips to enter, use --day")
				}
			})
		},
	}
	fs := c.Flags()
	bindWithoutDevice(&q.WithoutDevice, &q.Helpers, &q.Powers, &cli.Inputs{FlagSet: fs})
	fs.BoolVar(&q.DryRun, "dry-run", false, "preview the import without changing anything")
	fs.BoolVar(&q.Details, "details", false, "save addresses, phone numbers and emails as private details")
	fs.StringArrayVar(&choices, "assign", nil, "say whose an account is, as KEY=WHO; KEY=- skips it (repeatable)")
	fs.StringVar(&q.Unit, "unit", "", "currency of the balances or prices")
	fs.StringVar(&q.Day, "day", "", "date of the balances, before any slips that you have yet to enter")
	fs.StringVar(&q.Supplier, "supplier", "", "supplier whose articles the file lists")
	fs.StringVar(&q.Title, "title", "", "title of the proposals for the balances")
	t.TableFlags(c, &q.Layout)
	return c
}

func reportMoveIn(t *cli.Terminal, out allapi.MoveInResponse, dryRun bool) {
	printMoveInRows(t, out)
	for _, d := range out.Documents {
		t.Note("entries in the draft %s: %d", d.Title, d.Entries)
	}
	shared.PrintCatalogueChanges(t, ordersapi.StockedResponse{Catalogues: out.Catalogues})
	n := out.Counts
	t.Note("%d new, %d unmatched, %d already imported or proposed", n["new"], n["unmatched"], n["known"]+n["proposed"])
	for _, why := range out.LeftOut {
		t.Note("! %s", why.Text)
	}
	t.PrintTableWarnings(out.Warnings)
	if n["unmatched"] > 0 {
		t.Note("  import the file again once these people have joined, or use --assign KEY=WHO")
		t.Note("  to admit them now as members without a device, add --without-device")
	}
	if n["admitted"] > 0 {
		t.Note("  new members without a device: %d", n["admitted"])
	}
	if out.Details > 0 {
		t.Note("  people who get private details: %d", out.Details)
	}
	if n["others"] > 0 {
		t.Note("  listings that their owners or their helpers must import: %d", n["others"])
	}
	if out.Proposals > 0 {
		t.Note("  proposals to vote on: %d. They change the treasury's balance by %s", out.Proposals,
			t.Amount(out.Treasury, out.Unit))
	}
	switch {
	case dryRun:
		t.Note("nothing was imported (--dry-run)")
	case len(out.IDs) == 0:
		t.Note("✓ there was nothing new to sign")
	case out.Proposals > 0:
		for _, id := range out.IDs[:min(out.Proposals, len(out.IDs))] {
			t.Note("✓ proposed. The balances move once it passes: coop vote %s yes", id.Short())
		}
	default:
		t.Note("✓ imported")
	}
	t.WarnIfRejected(out.ShutOut)
}

func printMoveInRows(t *cli.Terminal, out allapi.MoveInResponse) {
	heading := "TITLE"
	if out.Kind == string(movein.KindBalances) {
		heading = "AMOUNT"
	}
	var rows [][]string
	for _, r := range out.Rows {
		what := cli.Line(r.Title)
		if r.Amount != "" {
			what = r.Amount
			if t.ForPerson() {
				what = t.Amount(r.Amount, out.Unit)
			}
		}
		rows = append(rows, []string{strconv.Itoa(r.Row), cli.Line(r.Key), cli.Line(r.Name), what,
			moveInStatus(t, r.Status),
			cli.Line(r.Who)})
	}
	if rows != nil {
		t.PrintTable([]string{"ROW", "KEY", "NAME", heading, "STATUS", "ACCOUNT"}, rows)
	}
}

func moveInStatus(t *cli.Terminal, status string) string {
	if !t.ForPerson() {
		return status
	}
	return map[string]string{
		"new": t.Tr("new"), "proposed": t.Tr("already proposed"), "known": t.Tr("already imported"),
		"unmatched": t.Tr("unmatched"), "empty": t.Tr("nothing to move"), "others": t.Tr("someone else's"),
	}[status]
}
