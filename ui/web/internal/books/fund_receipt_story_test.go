package books_test

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/crdt/blob"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/ui/web/internal/webtest"
)

// TestPDFReceiptReachesTheAuditorsDownload follows a receipt through four computers. Cy claims an expense in the
// browser, Ana and Bo approve it, and Dee, the auditor, downloads the year after Cy's computer has left.
func TestPDFReceiptReachesTheAuditorsDownload(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy", "Dee")
	bo, cy, dee := others[0], others[1], others[2]
	all := []*nodetest.House{ana, bo, cy, dee}
	nodetest.Decide([]string{"office:Dee,auditor"}, all...)
	ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: webtest.BankIBAN, Unit: "euro"})
	webtest.PassOpen("Current", all...)
	ana.Does(banking.EnterBankLine{Amount: "500", Opening: true, Day: "2020-01-01"})
	nodetest.AwaitSame(all...)
	bo.Does(banking.ConfirmBankEntries{Entries: webtest.WaitingEntries(bo)})
	nodetest.AwaitSame(all...)
	street.Part(dee)

	receipt := nodetest.PDF(blob.MaxLen + 100) // it travels in two parts
	path := filepath.Join(t.TempDir(), "paint.pdf")
	if err := os.WriteFile(path, receipt, 0o600); err != nil {
		t.Fatal(err)
	}
	claimant := webtest.OpenTab(t, ctx, cy)
	claimant.Open("/expenses/new")
	claimant.Enter("note", "Paint for the shed", "amount", "48.50")
	webtest.Evaluate[string](t, ctx, `document.getElementById('unit').value = 'euro'`)
	webtest.Run(t, ctx, webtest.Activate("main .fold > summary:has(~ * #attachment)"),
		chromedp.SetUploadFiles(chromedp.CSS("#attachment"), []string{path}))
	claimant.Click("Submit claim")
	claimant.WantText("€48.50", "paint.pdf")
	claim := webtest.Evaluate[string](t, ctx, `location.pathname`)

	for _, approver := range []*nodetest.House{ana, bo} {
		nodetest.AwaitSame(ana, bo, cy)
		awaitAttachedFiles(approver)
		tab := webtest.OpenTab(t, ctx, approver)
		tab.Open(claim)
		link := webtest.Evaluate[string](t, ctx, `[...document.links].find(a => a.text.includes('paint.pdf')).pathname`)
		if got := tab.Get(link); got != string(receipt) {
			t.Fatalf("%s opens %d bytes that are not the receipt", approver.Name, len(got))
		}
		tab.Press(`//main//button[@value="approve"]`)
	}
	nodetest.AwaitSame(ana, bo, cy)

	cy.Close()
	street.Meet(ana, dee)
	nodetest.AwaitSame(ana, dee)
	awaitAttachedFiles(dee)
	auditor := webtest.OpenAsMember(t, dee)
	annual := "/books/report?unit=euro&year=" + dee.Now().Local().Format("2006")
	form, ok := webtest.FillForm(t, annual, auditor.Get(annual), "export", "format", "zip")
	if !ok {
		t.Fatal("the annual accounts offer no download")
	}
	body := auditor.Submit(form)
	archive, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil {
		t.Fatal(err)
	}
	entries, err := fs.ReadFile(archive, "entries.csv")
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(bytes.NewReader(entries)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	claimed := slices.IndexFunc(rows, func(row []string) bool {
		return strings.Contains(strings.Join(row, " "), "Paint for the shed")
	})
	if claimed < 0 {
		t.Fatalf("the entries lack the claim:\n%s", entries)
	}
	name := rows[claimed][slices.Index(rows[0], "receipts")]
	if got, err := fs.ReadFile(archive, name); err != nil || !bytes.Equal(got, receipt) {
		t.Errorf("the claim's entry names %q, which is not the receipt: %d bytes, %v", name, len(got), err)
	}
}

// awaitAttachedFiles waits until a node has fetched every attached file without being asked.
func awaitAttachedFiles(h *nodetest.House) {
	for _, files := range h.See().State.WithFiles() {
		for _, file := range files {
			h.AwaitFile(file)
		}
	}
}
