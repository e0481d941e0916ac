package books

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/format/sheet"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// addReportCommands adds the commands for reports and exports.
func addReportCommands(t *cli.Terminal, root *cobra.Command) {
	root.AddCommand(financialReportCmd(t))
	cli.MustFind(root, "export").AddCommand(exportAccountsCmd(t), exportJournalCmd(t), exportValueFlowsCmd(t))
}

// reportFlags holds the flags of "coop report".
type reportFlags struct{ unit, periods, year, figure, workbook, from, until string }

func financialReportCmd(t *cli.Terminal) *cobra.Command {
	var f reportFlags
	c := &cobra.Command{
		Use: "report [PART]", Aliases: []string{"reports"}, Args: cli.Args(cobra.MaximumNArgs(1)),
		ValidArgs: slices.Concat(booksapi.ReportParts(), tradingParts, booksapi.YearReportParts()[1:]),
		Short:     "Show the balance sheet, income and spending, debts and circulation",
		Long: `Shows the financial report for one currency, from confirmed payments. PART is balance,
funds, debts or circulation. In a pipe, each row begins with its part.

The part traded lists what each person received and paid, and idle lists who has not traded.

With --year, it shows a financial year's accounts beside those of the year before. PART is
then balance, income, tax (sales by tax rate) or unusual (payments worth a second look).`,
		Example: "coop report --year 2026\ncoop report --year 2026 --figure Rent\ncoop report unusual\n" +
			"coop report idle --from 2027-01-01 --until 2027-03-31\n" +
			"coop report funds --period 3\ncoop report --period 1-12 --output year.xlsx",
		RunE: func(c *cobra.Command, a []string) error { return f.run(t, c.Context(), strings.Join(a, "")) },
	}
	periodFlags(c, &f.from, &f.until)
	c.Flags().StringVar(&f.year, "year", "", "show the accounts of this financial year, such as 2026")
	c.Flags().StringVar(&f.figure, "figure", "", "list the entries behind the line with this name or number")
	c.Flags().StringVar(&f.periods, "period", "",
		"a period's number, or a range such as 1-12 (default: everything to date)")
	c.Flags().StringVar(&f.unit, "unit", "",
		"the report's currency (default: the co-op's first; for a year, the bank's)")
	c.Flags().StringVar(&f.workbook, "output", "", "save the whole report to this new Excel file")
	return c
}

func (f reportFlags) run(t *cli.Terminal, ctx context.Context, part string) error {
	among := func(parts []string) bool { return part == "" || slices.Contains(parts, part) }
	switch q := (booksapi.YearReportRequest{Year: f.year, Unit: f.unit}); {
	case slices.Contains(tradingParts, part) && f.year+f.figure+f.periods+f.workbook == "":
		return f.showTrading(t, ctx, part)
	case f.year == "" && f.figure == "" && among(booksapi.ReportParts()):
		return f.showPeriods(t, ctx, part)
	case f.from != "" || f.until != "" || slices.Contains(tradingParts, part):
		parts := strings.Join(append(booksapi.ReportParts(), tradingParts...), "|")
		return cli.UsageError("usage: %s", "coop report [--from DAY] [--until DAY] ["+parts+"]")
	case f.periods != "" || !among(booksapi.YearReportParts()):
		return cli.UsageError("usage: %s", "coop report [--period N] ["+strings.Join(booksapi.ReportParts(), "|")+
			"], coop report --year YYYY ["+strings.Join(booksapi.YearReportParts(), "|")+"]")
	case f.figure != "" && (part != "" || f.workbook != ""):
		return cli.UsageError("usage: %s", "coop report [--year YYYY] --figure NAME")
	case f.figure != "":
		return showReportEntries(t, ctx, booksapi.ReportEntriesRequest{YearReportRequest: q, Figure: f.figure})
	case f.workbook != "":
		file := booksapi.AccountsFileRequest{Format: "xlsx", Year: f.year, Unit: f.unit}
		return exportDownload(t, ctx, booksapi.AccountsFileRoute, file, f.workbook)
	default:
		return showYearReport(t, ctx, q, part)
	}
}

func (f reportFlags) showPeriods(t *cli.Terminal, ctx context.Context, part string) error {
	q := booksapi.ReportRequest{Unit: f.unit, FirstDay: f.from, LastDay: f.until}
	var isRange bool
	if q.From, q.To, isRange = strings.Cut(f.periods, "-"); !isRange {
		q.To = q.From
	}
	if f.workbook == "" {
		return cli.CallAndPrint(t, ctx, booksapi.ReportRoute, q, func(r booksapi.ReportResponse) {
			printFinancialReport(t, r, part)
		})
	}
	file, err := cli.CallRoute(t, ctx, booksapi.ReportFileRoute, q)
	if err != nil {
		return err
	}
	return t.Export(f.workbook, file.File)
}

// tradingParts are the parts with a row for each person. They are shown only on request.
var tradingParts = []string{"traded", "idle"}

func (f reportFlags) showTrading(t *cli.Terminal, ctx context.Context, part string) error {
	q := booksapi.TradingRequest{Unit: f.unit, FirstDay: f.from, LastDay: f.until}
	return cli.CallAndPrint(t, ctx, booksapi.TradingRoute, q, func(r booksapi.TradingResponse) {
		t.Note("%s", r.Title(t.Language()))
		tab, idle := r.Tables(t.Language())
		if part == "idle" {
			tab = idle
		}
		printReportTable(t, part, tab)
		t.Note("people who traded: %d of %d", len(r.Traded), len(r.Traded)+len(r.Idle))
		noteMissing(t, r.Waiting, r.Heard)
	})
}

// printReportTable prints a table unless it is empty. In a pipe, each row begins with the name of the part.
func printReportTable(t *cli.Terminal, part string, tab sheet.Tab) {
	if len(tab.Rows) == 0 {
		return
	}
	head := []string{cli.PipeOnly}
	for _, heading := range tab.Header {
		head = append(head, strings.ToUpper(heading))
	}
	var rows [][]string
	for _, cells := range tab.Rows {
		rows = append(rows, append([]string{part}, cellTexts(t, cells)...))
	}
	if t.ForPerson() {
		io.WriteString(t.Out, "\n"+cli.Line(tab.Name)+"\n")
	}
	t.PrintTable(head, rows)
}

// printFinancialReport prints one part of a report, or all of them.
func printFinancialReport(t *cli.Terminal, r booksapi.ReportResponse, only string) {
	t.Note("%s", r.Title(t.Language()))
	for i, tab := range r.Tables(t.Language()) {
		if part := booksapi.ReportParts()[i]; only == "" || only == part {
			printReportTable(t, part, tab)
			for i := 0; part == "debts" && i < len(r.AfterDues.Lines); i++ {
				l := r.AfterDues.Lines[i]
				t.Note("with this period's dues, %s owes %s", l.Who.Name, t.Sum(l.Amount, r.Unit))
			}
		}
	}
	noteMissing(t, r.Waiting, r.Heard)
}

// noteMissing says what a report may lack.
func noteMissing(t *cli.Terminal, waiting []booksapi.Waiting, heard *api.Localized) {
	for _, w := range waiting {
		t.Note("%s", w.What.Text)
	}
	if heard != nil {
		t.Note("%s", heard.Text)
	}
}

func cellTexts(t *cli.Terminal, cells []sheet.Cell) (texts []string) {
	for _, c := range cells {
		if c.Kind == sheet.KindNumber {
			texts = append(texts, t.Number(c.Text))
		} else {
			texts = append(texts, cli.Line(c.Text))
		}
	}
	return texts
}

func exportJournalCmd(t *cli.Terminal) *cobra.Command {
	var q booksapi.LedgerFileRequest
	c := &cobra.Command{
		Use: "journal FILE", Short: "Export the whole ledger for hledger or beancount",
		Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Exports every payment that moved money as a plain-text accounting journal, with balance
assertions after each period and at the end. Unconfirmed payments are marked with "!".
It goes by the day of posting. For the annual accounts, use "coop export accounts".

` + cli.NewFileHelp,
		Example: "coop export journal --format beancount books.beancount",
		RunE: func(c *cobra.Command, a []string) error {
			if q.Format == "" && strings.HasSuffix(a[0], ".beancount") {
				q.Format = "beancount"
			}
			return exportDownload(t, c.Context(), booksapi.LedgerFileRoute, q, a[0])
		},
	}
	c.Flags().StringVar(&q.Format, "format", "",
		"hledger or beancount (default: hledger, unless FILE ends in .beancount)")
	return c
}

func exportValueFlowsCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "valueflows FILE", Short: "Export listings, deals and payments as ValueFlows JSON-LD",
		Args: cli.Args(cobra.ExactArgs(1)), Long: cli.NewFileHelp + "\n\n" + cli.PrivateFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			return exportDownload(t, c.Context(), booksapi.LedgerFileRoute,
				booksapi.LedgerFileRequest{Format: "valueflows"}, a[0])
		},
	}
}

// exportDownload streams a download to a new file, or to standard output if path is "-".
func exportDownload[Q any](t *cli.Terminal, ctx context.Context, r api.Download[Q], q Q, path string) error {
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		write := FetchDownload(ctx, c, r, q)
		if path == "-" {
			return write(cli.WithoutIsolates(t.Out))
		}
		withProgress := func(to io.Writer) error {
			progress, stop := t.AwaitDownload(ctx)
			defer stop()
			return write(io.MultiWriter(to, progress))
		}
		if err := cli.StreamNew(path, withProgress); err != nil {
			return err
		}
		return t.PrintResult(map[string]string{"file": path}, func() { t.Note("✓ saved to %s", path) })
	})
}

// FetchDownload returns a function that copies a file from the node to a writer.
func FetchDownload[Q any](ctx context.Context, c *api.Client, r api.Download[Q], q Q) func(io.Writer) error {
	return func(to io.Writer) error {
		_, err := api.Fetch(ctx, c, r, q, to)
		return err
	}
}
