package main

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/node/sheet"
	"coop/ui/api"
)

// evidenceFile is the name of the audit file in a full export.
const evidenceFile = "evidence"

func exportAllCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "all FOLDER", Short: "Export everything in open formats", Args: args(cobra.ExactArgs(1)),
		Long: `Exports all of the co-op's data on this computer to a new folder. No keys are included.
For a consistent snapshot, run "coop down" first.

  *.jsonl       people, bylaws, listings, drafts, proposals, comments, balances,
                payments and budgets, as one JSON object per line
  *.csv         people, listings and payments, for spreadsheets
  documents/    listings, drafts and the ledger with their history, as Automerge files
  photos/       the photos on this computer
  evidence      the audit file, for "coop verify" and "coop past import"

The folder books/ has the journals for hledger and beancount, a ValueFlows file and the
reports.

` + privateFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			return t.talk(c.Context(), func(ctx context.Context, c *api.Client) error {
				if err := os.Mkdir(a[0], 0o700); os.IsExist(err) {
					return errExists(a[0])
				} else if err != nil {
					return usage("%v", err)
				}
				e := exporter{ctx: ctx, client: c, Folder: a[0], Lacks: []string{}, seenPhotos: map[record.ID]bool{}}
				e.progress = &exportProgress{}
				stop := reportPeriodically(ctx, func(context.Context) { t.noteExportProgress(e.progress) })
				e.writeAll()
				if stop(); e.err != nil {
					_ = os.RemoveAll(a[0]) // a partial export must not be mistaken for a complete one
					return e.err
				}
				return t.answer(e, func() { t.reportExport(e) })
			})
		},
	}
}

// exportProgress counts the listings of a full export, which take most of its time.
type exportProgress struct{ done, total atomic.Int64 }

func (t *terminal) noteExportProgress(p *exportProgress) {
	if done, total := p.done.Load(), p.total.Load(); done < total {
		t.note("  exported %d of %d listings", done, total)
	} else {
		t.note("  still exporting")
	}
}

func (t *terminal) reportExport(e exporter) {
	t.note("✓ saved to %s. The export is not encrypted, so share it with care", e.Folder)
	t.note("  to check it: coop verify %s", filepath.Join(e.Folder, evidenceFile))
	if !document.HasAutomerge {
		t.note("! documents/ is missing because this build of Coop does not include Automerge")
	}
	if len(e.Lacks) > 0 {
		t.note("! files not available on this computer: %d, such as %s. Use --json to list them all",
			len(e.Lacks), e.Lacks[0])
	}
}

// exporter writes a full export and is also its JSON response. After the first error its methods do nothing.
type exporter struct {
	Folder string   `json:"folder"`
	Lacks  []string `json:"lacks"` // photos that are not on this computer, and documents that could not be built

	ctx        context.Context
	client     *api.Client
	seenPhotos map[record.ID]bool // photos already handled, since listings can share one
	comments   []api.Comment
	progress   *exportProgress
	err        error
}

func (e *exporter) writeAll() {
	// This comes first because it fails if the keys are locked.
	e.writeFile(evidenceFile, fetchOne(e, api.EvidenceR, api.EvidenceQ{}).Evidence)
	e.writePeople()
	writeRows(e, "bylaws", fetchOne(e, api.BylawsR, api.Nothing{}).Clauses)
	writeRows(e, "balances", fetchAll(e, api.AccountsR, api.AccountQ{}).Balances)
	e.writePayments()
	writeRows(e, "budgets", fetchAll(e, api.BudgetsR, api.BudgetsQ{}).Budgets)
	e.writeBooks()
	e.writeVouchers()
	e.writeListings()
	e.writeDecisions()
	writeRows(e, "comments", e.comments)
	e.writeDocument("ledger")
}

// writeVouchers writes what an auditor needs beside the journals. The receipts of claims go among the photos.
func (e *exporter) writeVouchers() {
	claims := fetchAll(e, api.ExpensesR, api.ExpensesQ{}).Expenses
	writeRows(e, "books/expenses", claims)
	for _, c := range claims {
		for _, p := range c.Receipts {
			if c.Status != "cancelled" { // withdrawing a claim deletes its receipts
				e.writePhoto(p.Small)
				e.writePhoto(p.Large)
			}
		}
	}
	writeRows(e, "books/bills", fetchAll(e, api.BillsR, api.Page{}).Bills)
	writeRows(e, "books/periods", fetchOne(e, api.PeriodsR, api.Nothing{}).Periods)
	writeRows(e, "books/shares", fetchOne(e, api.SharesR, api.WhoQ{}).Classes)
	for _, a := range fetchOne(e, api.BankR, api.Nothing{}).Accounts {
		entries := fetchAll(e, api.BankEntriesR, api.BankEntriesQ{Account: a.ID.String()})
		writeRows(e, "books/"+a.Kind+"-"+a.ID.Short(), entries.Posted)
	}
}

func (e *exporter) writePeople() {
	all := fetchAll(e, api.MembersR, api.MembersQ{Gone: true}).Members
	writeRows(e, "people", all)
	rows := [][]string{{"name", "standing", "offices", "since", "id"}}
	for _, m := range all {
		since := ""
		if m.Since != nil {
			since = m.Since.Format(time.RFC3339)
		}
		rows = append(rows, []string{m.Name, m.Standing, strings.Join(m.Offices, " "), since, m.ID.String()})
	}
	e.writeCSV("people.csv", rows)
}

func (e *exporter) writePayments() {
	all := fetchAll(e, api.PaymentsR, api.PaymentsQ{}).Payments
	writeRows(e, "payments", all)
	rows := [][]string{
		{"time", "from", "to", "amount", "unit", "note", "status", "final", "id", "from_id", "to_id", "day"},
	}
	for _, p := range all {
		if !p.Asked { // a paid request would be counted twice in a sum
			rows = append(rows, []string{p.Time.Format(time.RFC3339), p.From.Name, p.To.Name, p.Amount, p.Unit, p.Note,
				p.Status, strconv.FormatBool(p.Minuted), p.ID.String(), p.From.ID.String(), p.To.ID.String(),
				localDay(p.Time)})
		}
	}
	e.writeCSV("payments.csv", rows)
}

// writeCSV writes a CSV file of text cells for a spreadsheet.
func (e *exporter) writeCSV(name string, rows [][]string) {
	cells := make([][]sheet.Cell, len(rows))
	for i, row := range rows {
		cells[i] = sheet.Texts(row...)
	}
	e.write(name, func(to io.Writer) error { return sheet.WriteCSV(to, cells, false) })
}

func (e *exporter) writeListings() {
	all := fetchAll(e, api.ListingsR, api.ListingsQ{All: true, Hidden: true}).Listings
	writeRows(e, "listings", all)
	e.write("listings.csv", func(to io.Writer) error { return writeListingsCSV(to, all) })
	e.progress.total.Store(int64(len(all)))
	for _, l := range all {
		e.progress.done.Add(1)
		e.collectComments(l.ID)
		e.writeDocument(l.ID.String())
		for _, p := range l.Photos {
			e.writePhoto(p.Small)
			e.writePhoto(p.Large)
		}
	}
}

func (e *exporter) writeDecisions() {
	proposals := fetchAll(e, api.ProposalsR, api.ProposalsQ{}).Proposals
	for i, p := range proposals {
		proposals[i] = fetchOne(e, api.ProposalR, api.IDQ{ID: p.ID.String()})
		if e.collectComments(p.ID); proposals[i].Text != "" {
			e.writeDocument(p.ID.String())
		}
	}
	writeRows(e, "proposals", proposals)
	drafts := fetchAll(e, api.DraftsR, api.DraftsQ{}).Drafts
	for i, d := range drafts {
		drafts[i] = fetchOne(e, api.DraftR, api.IDQ{ID: d.ID.String()})
		e.writeDocument(d.ID.String())
	}
	writeRows(e, "drafts", drafts)
}

func (e *exporter) collectComments(id record.ID) {
	e.comments = append(e.comments, fetchAll(e, api.CommentsR, api.CommentsQ{ID: id.String()}).Comments...)
}

func (e *exporter) writeDocument(id string) {
	if e.err == nil && document.HasAutomerge {
		d, err := api.Ask(e.ctx, e.client, api.DocumentR, api.IDQ{ID: id})
		e.writeOrSkip("documents/"+id+".automerge", d.Automerge, err)
	}
}

func (e *exporter) writePhoto(id record.ID) {
	if e.err == nil && !e.seenPhotos[id] {
		e.seenPhotos[id] = true
		p, err := api.Ask(e.ctx, e.client, api.PhotoR, api.IDQ{ID: id.String()})
		e.writeOrSkip("photos/"+id.String()+".jpg", p.JPEG, err)
	}
}

// writeOrSkip writes a file, or records it as missing if err is set. One member's broken document must not prevent
// another member from exporting everything else.
func (e *exporter) writeOrSkip(name string, b []byte, err error) {
	if e.err = e.ctx.Err(); e.err != nil { // an interrupted export is not one with missing files
		return
	}
	if err != nil {
		e.Lacks = append(e.Lacks, name)
		return
	}
	e.writeFile(name, b)
}

func (e *exporter) writeFile(name string, b []byte) {
	e.write(name, func(to io.Writer) error {
		_, err := to.Write(b)
		return err
	})
}

func (e *exporter) write(name string, write func(io.Writer) error) {
	path := filepath.Join(e.Folder, name)
	if e.err == nil {
		e.err = os.MkdirAll(filepath.Dir(path), 0o700)
	}
	if e.err == nil {
		e.err = streamNew(path, write)
	}
}

func writeRows[T any](e *exporter, name string, rows []T) {
	e.write(name+".jsonl", func(to io.Writer) error {
		lines := json.NewEncoder(to)
		for _, row := range rows {
			if err := lines.Encode(row); err != nil {
				return err
			}
		}
		return nil
	})
}

func fetchOne[Q, A any](e *exporter, r api.Route[Q, A], q Q) (out A) {
	if e.err == nil {
		out, e.err = api.Ask(e.ctx, e.client, r, q)
	}
	return out
}

func fetchAll[Q, A any](e *exporter, r api.Route[Q, A], q Q) (out A) {
	if e.err == nil {
		out, e.err = pages(e.ctx, e.client, r, q)
	}
	return out
}
