package statement

import (
	"bytes"
	"encoding/xml"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/charset"
	"coop/node/format/sheet"
)

// MaxBytes limits the size of a file, and the total size of the files in a ZIP archive. A table has at most
// [sheet.MaxBytes].
const MaxBytes = 15 << 20

// These limits bound the memory that reading takes. A bank's file reaches [MaxBytes] long before most of them.
const (
	maxEntries    = sheet.MaxRows // in a file of any format
	maxFieldBytes = 128 << 10     // of one text, as in a workbook
	maxMT940Lines = 600_000
	maxXMLDepth   = 32
	maxXMLTags    = 1_000_000
	maxXMLParts   = 150_000 // statements, balances, entries and transactions together
	maxAttributes = 1000    // of one tag
)

func errTooComplex() error { return reason.New("statement/too-complex") }

func errManyEntries() error { return reason.New("statement/many-rows", maxEntries) }

// checkLimits fails if a file has too many entries, or an entry has too much text.
func (f File) checkLimits() error {
	for _, s := range f.Statements {
		for _, l := range s.Lines {
			if max(len(l.Name), len(l.Account), len(l.Reference), len(l.Text), len(l.extra)) > maxFieldBytes {
				return errTooComplex()
			}
		}
	}
	if f.countEntries() > maxEntries {
		return errManyEntries()
	}
	return nil
}

func (f File) countEntries() (n int) {
	for _, s := range f.Statements {
		n += len(s.Lines)
	}
	return n
}

// hasHugeCell reports whether a sheet has a text beyond maxFieldBytes.
func hasHugeCell(s sheet.Sheet) bool {
	return slices.ContainsFunc(s.Rows, func(r sheet.Row) bool {
		return slices.ContainsFunc(r.Cells, func(c sheet.Cell) bool { return len(c.Text) > maxFieldBytes })
	})
}

// tableLimits has the errors for a table beyond the limits of package sheet.
func tableLimits() sheet.Options {
	return sheet.Options{
		TooLarge:    reason.New("statement/large-table", sheet.MaxBytes>>20),
		TooManyRows: errManyEntries(),
	}
}

// TooLarge returns the error for a file beyond [MaxBytes], with the limit of its format. It needs only the start.
func TooLarge(data []byte) error {
	if bytes.HasPrefix(data, []byte("%PDF")) {
		return reason.New("statement/pdf")
	}
	head := charset.Head(data)
	isArchive := bytes.HasPrefix(head, []byte("PK\x03\x04"))
	isWorkbook := bytes.Contains(head, []byte("[Content_Types].xml")) || bytes.Contains(head, []byte("mimetype")) ||
		bytes.Contains(head, []byte("xl/"))
	if (isArchive && !isWorkbook) || (!isArchive && isBankFormat(head)) {
		return reason.New("statement/too-large", MaxBytes>>20)
	}
	return tableLimits().TooLarge
}

// boundedXML reads the tokens of a camt file, and fails at the first one beyond a limit.
type boundedXML struct {
	*xml.Decoder
	depth, tags, parts    int
	entries, transactions int
	exceeded              error // the limit that the file has passed, or nil
}

// Token returns the next token as it is written. A decoder on top matches tags and resolves namespaces.
func (b *boundedXML) Token() (xml.Token, error) {
	token, err := b.RawToken()
	switch t := token.(type) {
	case xml.StartElement:
		b.depth, b.tags = b.depth+1, b.tags+1
		switch t.Name.Local {
		case "Stmt", "Rpt", "Ntfctn", "Bal":
			b.parts++
		case "Ntry":
			b.parts, b.entries = b.parts+1, b.entries+1
		case "TxDtls":
			b.parts, b.transactions = b.parts+1, b.transactions+1
		}
	case xml.EndElement:
		b.depth--
	}
	switch {
	case b.depth > maxXMLDepth || b.tags > maxXMLTags || b.parts > maxXMLParts:
		b.exceeded = errTooComplex()
	case max(b.entries, b.transactions) > maxEntries:
		b.exceeded = errManyEntries()
	default:
		return token, err
	}
	return nil, b.exceeded
}

// hasHugeTag reports whether a tag may have more than maxAttributes, or a text beyond maxFieldBytes. A decoder reads
// all of that before it returns a token, so this is checked first.
func hasHugeTag(text string) bool {
	for tag := range strings.SplitSeq(text, "<") {
		if len(tag) > maxFieldBytes || (len(tag) > maxAttributes && strings.Count(tag, "=") > maxAttributes) {
			return true
		}
	}
	return false
}
