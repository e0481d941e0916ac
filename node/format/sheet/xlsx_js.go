package sheet

import (
	"io"

	"coop/crdt/reason"
)

// The browser build leaves out Excel workbooks, whose library is a large download.

// workbookPart identifies an archive as an Excel workbook.
const workbookPart = "xl/workbook.xml"

func readXLSX(map[string][]byte) (File, error) { return File{}, reason.New("storage/no-excel") }

// WriteXLSX fails in a browser.
func WriteXLSX(io.Writer, ...Tab) error { return reason.New("storage/no-excel") }
