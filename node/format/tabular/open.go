package tabular

import (
	"bytes"
	"math"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// maxPreamble is how many rows are searched for a header before a table counts as having none.
const maxPreamble = 40

// Source is a file with the sheets to read.
type Source struct {
	sheet.File
	Picked []sheet.Sheet
}

// Open reads a CSV file or a workbook. It picks the sheet that the user has named, or else those that fit, or else the
// first. fits reports whether a sheet has the importer's table. If the named sheet is missing, the result still has the
// file.
func Open(data []byte, l sheet.Layout, limits sheet.Options, fits func(s sheet.Sheet, separator rune) bool) (
	src Source, err error,
) {
	limits.Encoding = l.Encoding
	if src.File, err = sheet.Read(bytes.NewReader(data), limits); err != nil {
		return src, err
	}
	if src.Format != sheet.CSV {
		src.Picked, err = FindSheets(src.Sheets, l.Sheet, func(s sheet.Sheet) bool { return fits(s, 0) })
		return src, err
	}
	src.Picked = src.Sheets
	if fits(src.Sheets[0], src.Separator) {
		return src, nil
	}
	for _, limits.Separator = range sheet.Separators { // the one that splits the most rows may not be the header's
		if limits.Separator == src.Separator {
			continue
		}
		if file, err := sheet.Read(bytes.NewReader(data), limits); err == nil && fits(file.Sheets[0], file.Separator) {
			return Source{File: file, Picked: file.Sheets}, nil
		}
	}
	return src, nil
}

// Fit says how much a row looks like a header. A higher one is better, and a negative one rules the row out.
type Fit int

// Certain is the fit of a row that has all that an importer needs. It ends the search.
const Certain Fit = math.MaxInt

// FindHeader returns the reading of the first row that fits best, among those at the top of a sheet. If chosen is not
// 0, only the row with that number is tried. read takes the row with the index i for the header.
func FindHeader[H any](rows []sheet.Row, chosen int, read func(i int) (H, Fit)) (best H, most Fit, err error) {
	first, end := 0, min(len(rows), maxPreamble)
	if chosen != 0 {
		if first = slices.IndexFunc(rows, func(r sheet.Row) bool { return r.Number == chosen }); first < 0 {
			return best, -1, reason.New("table/no-such-row", chosen)
		}
		end = first + 1
	}
	most = -1
	for i := first; i < end && most != Certain; i++ {
		if h, fit := read(i); fit > most {
			best, most = h, fit
		}
	}
	return best, most, nil
}

// ChosenColumns returns the index of the column that the user has named for each of the fields, by its number or
// heading. It leaves out those that are to have none, and fails for the first that the header lacks.
func ChosenColumns(header, fields []string, choices map[string]string) (map[string]int, error) {
	columns := map[string]int{}
	for _, field := range fields {
		if choice := choices[field]; choice != "" && choice != "none" {
			i := findColumn(header, choice)
			if i < 0 {
				return columns, reason.New("statement/column", choice)
			}
			columns[field] = i
		}
	}
	return columns, nil
}

// BestColumns gives each field the column that the user has chosen, or else the free one whose heading comes first in
// [Field.Headings].
func (s Spec) BestColumns(header []string, choices map[string]string) (map[string][]int, error) {
	chosen, err := ChosenColumns(header, s.names(), choices)
	if err != nil {
		return nil, err
	}
	columns, free := map[string][]int{}, make([]string, len(header))
	for i, h := range header {
		free[i], _ = SplitHeading(h)
	}
	for field, i := range chosen {
		columns[field], free[i] = []int{i}, ""
	}
	lacks := func(field string) bool { return columns[field] == nil }
	for _, f := range s.Fields {
		_, answered := choices[f.Name]
		if answered || (f.Parts != nil && !slices.ContainsFunc(f.Parts, lacks)) {
			continue
		}
		for heading := range strings.FieldsSeq(f.Headings) {
			for i, h := range free {
				if h == heading && (f.Several || lacks(f.Name)) {
					columns[f.Name], free[i] = append(columns[f.Name], i), ""
				}
			}
		}
	}
	return columns, nil
}
