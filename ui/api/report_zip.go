package api

import (
	"archive/zip"
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/node/report"
	"coop/node/sheet"
)

// receiptFile is a receipt in the auditor's download.
type receiptFile struct {
	path string
	read func() ([]byte, error)
}

// receiptsOf lists an entry's receipts. A document that was erased or has not arrived is one that cannot be read.
func (f accountsFile) receiptsOf(e report.Entry) (all []receiptFile) {
	documents, photos := e.Receipts(f.State.Minuted)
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
	z := &zipFile{Writer: zip.NewWriter(to), now: f.writer.v.Now}
	for i, tab := range f.tables() {
		rows := append([][]sheet.Cell{sheet.Texts(tab.Header...)}, tab.Rows...)
		z.add("reports/"+YearReportParts()[i]+".csv", func(w io.Writer) error { return sheet.WriteCSV(w, rows, false) })
	}
	z.add("entries.csv", f.writeCSV)
	z.add("entries.journal", f.WriteHledger)
	about, speaker := append(f.about(), f.gaps()...), f.writer.v.speaker
	about = append(about, "", heading(speaker, reason.New("report/zip-contents")))
	if missing := f.addReceipts(z); missing != nil {
		about = append(append(about, "", heading(speaker, reason.New("report/zip-missing"))), missing...)
	}
	z.addBytes("about.txt", []byte(strings.Join(about, "\n")+"\n"))
	return cmp.Or(z.err, z.Close())
}

// gaps returns a paragraph that lists what the year's accounts still lack, or nil.
func (f accountsFile) gaps() (lines []string) {
	if f.writer.scope.SecondView {
		return nil
	}
	v := f.writer.v
	for i, g := range v.YearGaps(f.writer.year) {
		if i == 0 {
			lines = []string{"", heading(v.speaker, reason.New("report/zip-gaps"))}
		}
		lines = append(lines, "- "+heading(v.speaker, g.What))
	}
	return lines
}

// addReceipts adds each receipt once, and returns the paths of those that cannot be read.
func (f accountsFile) addReceipts(z *zipFile) (missing []string) {
	added := map[string]bool{}
	for e := range f.Entries() {
		for _, r := range f.receiptsOf(e) {
			if added[r.path] || z.err != nil {
				continue
			}
			added[r.path] = true
			if content, err := r.read(); err != nil {
				missing = append(missing, r.path)
			} else {
				z.addBytes(r.path, content)
			}
		}
	}
	return missing
}

// zipFile is a zip writer that keeps its first error.
type zipFile struct {
	*zip.Writer
	now time.Time
	err error
}

func (z *zipFile) add(path string, write func(io.Writer) error) {
	if z.err != nil {
		return
	}
	var w io.Writer
	if w, z.err = z.CreateHeader(&zip.FileHeader{Name: path, Method: zip.Deflate, Modified: z.now}); z.err == nil {
		z.err = write(w)
	}
}

func (z *zipFile) addBytes(path string, content []byte) {
	z.add(path, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}
