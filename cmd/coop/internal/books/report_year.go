package books

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/ui/api/booksapi"
)

// showYearReport prints one of the [booksapi.YearReportParts], or else the balance sheet and the income statement.
func showYearReport(t *cli.Terminal, ctx context.Context, q booksapi.YearReportRequest, part string) error {
	switch part {
	case "tax":
		return cli.CallAndPrint(t, ctx, booksapi.TaxSalesRoute, q, func(r booksapi.TaxSalesResponse) {
			printReportScope(t, r.ReportScope)
			printReportTable(t, part, r.Table(t.Language()))
			t.Note("By accounting day: work counts when it was done, even if it was billed later.")
			t.Note("This is not a tax return. For its figures, run coop tax report.")
		})
	case "unusual":
		return cli.PrintAllPages(t, ctx, booksapi.UnusualRoute, booksapi.UnusualRequest{YearReportRequest: q},
			func(r booksapi.UnusualResponse) {
				printReportScope(t, r.ReportScope)
				printReportTable(t, part, r.Table(t.Language()))
				if len(r.Entries) == 0 {
					t.Note("No unusual payments.")
				}
			})
	}
	return cli.CallAndPrint(t, ctx, booksapi.YearReportRoute, q, func(r booksapi.YearReportResponse) {
		printReportScope(t, r.ReportScope)
		for i, tab := range r.Tables(t.Language()) {
			if name := booksapi.YearReportParts()[i]; part == "" || part == name {
				printReportTable(t, name, tab)
			}
		}
	})
}

func showReportEntries(t *cli.Terminal, ctx context.Context, q booksapi.ReportEntriesRequest) error {
	return cli.PrintAllPages(t, ctx, booksapi.ReportEntriesRoute, q, func(r booksapi.ReportEntriesResponse) {
		printReportScope(t, r.ReportScope)
		printReportTable(t, "entries", r.Table(t.Language()))
		for _, e := range r.Entries {
			for _, attached := range e.Attached {
				if len(attached.Files) > 0 {
					t.Note("%s", e.ID.Short()+": "+shared.DescribeAttachment(t, &attached))
				}
			}
		}
	})
}

func printReportScope(t *cli.Terminal, scope booksapi.ReportScope) {
	for _, note := range scope.Notes(t.Language()) {
		t.Note("%s", note)
	}
}

func exportAccountsCmd(t *cli.Terminal) *cobra.Command {
	var q booksapi.AccountsFileRequest
	c := &cobra.Command{
		Use: "accounts FILE", Short: "Export the co-op's books for an accountant or auditor",
		Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Exports the confirmed entries in one currency, by category and accounting day. The formats
hledger and csv have the entries, and xlsx has a year's reports. The format zip has a
year's reports, entries and receipts.

` + cli.NewFileHelp,
		Example: "coop export accounts --format hledger accounts.journal\ncoop export accounts --year 2026 audit.zip",
		RunE: func(c *cobra.Command, a []string) error {
			extension := strings.ToLower(strings.TrimPrefix(filepath.Ext(a[0]), "."))
			if q.Format == "" && slices.Contains([]string{"csv", "xlsx", "zip"}, extension) {
				q.Format = extension
			}
			return exportDownload(t, c.Context(), booksapi.AccountsFileRoute, q, a[0])
		},
	}
	c.Flags().StringVar(&q.Format, "format", "", "hledger, csv, xlsx or zip (default: by FILE's ending, else hledger)")
	c.Flags().StringVar(&q.Year, "year", "", "a financial year (default: all, or the current one for xlsx and zip)")
	c.Flags().StringVar(&q.Unit, "unit", "", "the currency (default: that of the bank account)")
	return c
}
