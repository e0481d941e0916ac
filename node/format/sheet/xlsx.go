//go:build !js

package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"path"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"coop/crdt/reason"
)

// The parts of an Excel workbook that are needed to read cells, besides the sheets.
const (
	workbookPart = "xl/workbook.xml"
	linksPart    = "xl/_rels/workbook.xml.rels"
	stylesPart   = "xl/styles.xml"
	stringsPart  = "xl/sharedStrings.xml"
)

// maxElements limits the elements of each part that excelize loads whole.
var maxElements = map[string]int{
	workbookPart: 20_000, linksPart: 2_000, "_rels/.rels": 2_000, stylesPart: 100_000, stringsPart: 400_000,
}

// position is the row and column of a cell, from 1.
type position struct{ row, column int }

// xlsxSheet is a visible sheet that has passed the limits.
type xlsxSheet struct {
	name    string
	numbers map[position]int // the style of each cell that holds a number
	hidden  map[int]bool     // the numbers of the hidden rows
	lastRow int              // the number of the last row that has a value
}

// readXLSX checks the parts that hold cells against the limits, and gives only those to excelize.
func readXLSX(parts map[string][]byte) (f File, err error) {
	defer func() {
		if recover() != nil { // excelize trusts some indexes in the file
			f, err = File{}, errDamaged()
		}
	}()
	checked := map[string][]byte{}
	for name, part := range parts {
		if strings.EqualFold(name, stringsPart) {
			name = stringsPart
		}
		if limit, ok := maxElements[name]; ok {
			if err := checkPart(part, limit); err != nil {
				return File{}, err
			}
			checked[name] = part
		}
	}
	sheets, err := checkSheets(parts, checked)
	if err != nil {
		return File{}, err
	}
	book, err := openChecked(checked)
	if err != nil {
		return File{}, errDamaged()
	}
	defer book.Close()
	var c collector
	formats := newFormats(book)
	for _, s := range sheets {
		if err := s.read(book, formats, &c); err != nil {
			return File{}, err
		}
	}
	return File{Format: XLSX, Sheets: c.sheets}, nil
}

// checkPart limits the number of elements in a part, and the size of each shared string.
func checkPart(part []byte, elements int) error {
	var stringStart int64
	return walk(part, func(token xml.Token, offset int64) error {
		switch t := token.(type) {
		case xml.StartElement:
			if t.Name.Local == "si" && stringStart == 0 {
				stringStart = offset
			}
			elements--
			if elements < 0 {
				return errComplex()
			}
		case xml.EndElement:
			if t.Name.Local == "si" {
				if offset-stringStart > maxTokenBytes {
					return errComplex()
				}
				stringStart = 0
			}
		}
		return nil
	})
}

// checkSheets scans the visible worksheets and adds their parts to checked.
func checkSheets(parts, checked map[string][]byte) (sheets []xlsxSheet, err error) {
	var book struct {
		Sheets []struct {
			Name  string `xml:"name,attr"`
			State string `xml:"state,attr"`
			Link  string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
	}
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	if xml.Unmarshal(parts[workbookPart], &book) != nil || xml.Unmarshal(parts[linksPart], &links) != nil {
		return nil, errDamaged()
	}
	if len(book.Sheets) > maxSheets {
		return nil, errComplex()
	}
	partOf := map[string]string{}
	for _, l := range links.All {
		target, absolute := strings.CutPrefix(strings.ReplaceAll(l.Target, `\`, "/"), "/")
		if !absolute {
			target = path.Join("xl", target)
		}
		partOf[l.ID] = target
	}
	rows := 0
	for _, s := range book.Sheets {
		name := partOf[s.Link]
		if (s.State != "" && s.State != "visible") || strings.Contains(name, "chartsheets/") {
			continue
		}
		if parts[name] == nil || checked[name] != nil {
			return nil, errDamaged()
		}
		sheet := xlsxSheet{name: s.Name, numbers: map[position]int{}, hidden: map[int]bool{}}
		if err := sheet.scan(parts[name]); err != nil {
			return nil, err
		}
		if rows += sheet.lastRow; rows > excelize.TotalRows { // excelize steps through empty rows too
			return nil, reason.New("table/many-rows", MaxRows)
		}
		checked[name], sheets = parts[name], append(sheets, sheet)
	}
	return sheets, nil
}

// scan checks that the rows and cells of a sheet are in order and within the limits. It records the style of
// each number, since the row iterator of excelize does not tell numbers from text.
func (s *xlsxSheet) scan(part []byte) error {
	var at position
	var cell xml.StartElement
	return walk(part, func(token xml.Token, _ int64) error {
		e, _ := token.(xml.StartElement)
		switch e.Name.Local {
		case "row":
			row, err := strconv.Atoi(attribute(e, "r"))
			if err != nil {
				row = at.row + 1
			}
			if row <= at.row || row > excelize.TotalRows {
				return errDamaged()
			}
			at = position{row, 0}
			if hidden := attribute(e, "hidden"); hidden == "1" || hidden == "true" {
				s.hidden[row] = true
			}
		case "c":
			column, _, err := excelize.CellNameToCoordinates(attribute(e, "r"))
			if err != nil {
				column = at.column + 1
			}
			if column <= at.column || column > excelize.MaxColumns {
				return errDamaged()
			}
			at.column, cell = column, e
		case "v", "is", "f":
			if at.column > MaxColumns {
				return tooWide(at.row, at.column)
			}
			s.lastRow = at.row
			if kind := attribute(cell, "t"); kind == "" || kind == "n" {
				s.numbers[at], _ = strconv.Atoi(attribute(cell, "s"))
			}
		}
		return nil
	})
}

// openChecked opens a workbook that consists of the given parts.
func openChecked(parts map[string][]byte) (*excelize.File, error) {
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for name, part := range parts {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err == nil {
			_, err = w.Write(part)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	// With equal limits, excelize keeps everything in memory and writes no temporary files.
	return excelize.OpenReader(&packed, excelize.Options{UnzipSizeLimit: maxInflated, UnzipXMLSizeLimit: maxInflated})
}

// read adds the sheet's rows to c.
func (s xlsxSheet) read(book *excelize.File, formats *formats, c *collector) error {
	rows, err := book.Rows(s.name)
	if err != nil {
		return errDamaged()
	}
	defer rows.Close()
	for number := 1; number <= s.lastRow && rows.Next(); number++ {
		texts, err := rows.Columns(excelize.Options{RawCellValue: true})
		if err != nil {
			return errDamaged()
		}
		row := Row{Number: number, Cells: make([]Cell, len(texts)), Hidden: s.hidden[number]}
		for i, text := range texts {
			row.Cells[i].Text = text
			if style, ok := s.numbers[position{number, i + 1}]; ok {
				row.Cells[i] = formats.cell(text, style)
			}
		}
		if err := c.add(row); err != nil {
			return err
		}
	}
	if rows.Error() != nil {
		return errDamaged()
	}
	c.endSheet(s.name)
	return nil
}
