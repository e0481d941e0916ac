package booksapi

import (
	"fmt"
	"io"
	"io/fs"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/node/report"
	"coop/ui/api"
	"coop/ui/api/internal/zipfile"
)

// receiptFile is a receipt in the auditor's download.
type receiptFile struct {
	path string
	read func() ([]byte, error)
}

// receiptsOf lists an entry's receipts. A document that was erased or has not arrived is one that cannot be read.
func (f accountsFile) receiptsOf(e report.Entry) (all []receiptFile) {
	documents, photos := e.Receipts(f.State.Committed)
	for _, id := range documents {
		prefix := fmt.Sprintf("receipts/%s-%.20s", e.Day, id)
		set, ok := f.State.Attached.Get(id)
		if !ok {
			all = append(all, receiptFile{prefix, func() ([]byte, error) { return nil, fs.ErrNotExist }})
		}
		for i, file := range set.Files {
			read := func() ([]byte, error) { return f.node.ReadAttachment(file) }
			all = append(all, receiptFile{fmt.Sprintf("%s-%d-%s", prefix, i+1, file.Name), read})
		}
	}
	for _, photo := range photos {
		read := func() ([]byte, error) {
			f.node.LookAt(photo.Large) // fetches it for the next download, if it is missing
			return f.node.Photo(photo.Large)
		}
		all = append(all, receiptFile{fmt.Sprintf("receipts/%s-%.20s.jpg", e.Day, photo.Large), read})
	}
	return all
}

// writeZip writes a year's reports, entries and receipts. Its about.txt lists what the accounts still lack, and
// the receipts that are not on this node.
func (f accountsFile) writeZip(to io.Writer) error {
	z := zipfile.NewWriter(to, f.writer.pr.Now)
	names := append(YearReportParts(), "tax-by-quarter")
	for i, tab := range f.tables() {
		rows := append([][]sheet.Cell{sheet.Texts(tab.Header...)}, tab.Rows...)
		z.Add("reports/"+names[i]+".csv", func(w io.Writer) error { return sheet.WriteCSV(w, rows, false) })
	}
	z.Add("entries.csv", f.writeCSV)
	z.Add("entries.journal", f.WriteHledger)
	about, speaker := append(f.about(), f.describeGaps()...), f.writer.pr.Speaker
	about = append(about, "", api.Heading(speaker, reason.New("report/zip-contents")))
	if missing := f.addReceipts(z); missing != nil {
		about = append(append(about, "", api.Heading(speaker, reason.New("report/zip-missing"))), missing...)
	}
	z.AddBytes("about.txt", []byte(strings.Join(about, "\n")+"\n"))
	return z.Close()
}

// describeGaps returns a paragraph that lists what the year's accounts still lack, or nil.
func (f accountsFile) describeGaps() (lines []string) {
	pr := f.writer.pr
	for i, g := range f.gaps {
		if i == 0 {
			lines = []string{"", api.Heading(pr.Speaker, reason.New("report/zip-gaps"))}
		}
		lines = append(lines, "- "+api.Heading(pr.Speaker, g.What))
	}
	return lines
}

// addReceipts adds each receipt once, and returns the paths of those that cannot be read.
func (f accountsFile) addReceipts(z *zipfile.Writer) (missing []string) {
	added := map[string]bool{}
	for e := range f.Entries() {
		for _, r := range f.receiptsOf(e) {
			if added[r.path] || z.Err() != nil {
				continue
			}
			added[r.path] = true
			if content, err := r.read(); err != nil {
				missing = append(missing, r.path)
			} else {
				z.AddBytes(r.path, content)
			}
		}
	}
	return missing
}
