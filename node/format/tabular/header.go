package tabular

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/format/sheet"
)

// part is a sheet whose header is known.
type part struct {
	header      []string
	above, rows []sheet.Row
	columns     map[string]int
	candidates  map[string][]int // the columns whose heading fits each field, unless the user has chosen one
}

// cell returns a row's cell for a field, on one line.
func (p part) cell(row sheet.Row, field string) (c sheet.Cell) {
	if i, ok := p.columns[field]; ok {
		c = row.Cell(i)
	}
	c.Text = text.Line(c.Text)
	return c
}

// label names a column by its number and heading, as in "2: Balance".
func (p part) label(column int) string {
	const maxHeadingLen = 60
	if column >= len(p.header) || p.header[column] == "" {
		return strconv.Itoa(column + 1)
	}
	return strconv.Itoa(column+1) + ": " + text.Begin(p.header[column], maxHeadingLen)
}

func (p part) labels(columns []int) (all []string) {
	for _, i := range columns {
		all = append(all, p.label(i))
	}
	return all
}

// spare returns the columns of the header that no field has.
func (p part) spare() (all []int) {
	used := slices.Collect(maps.Values(p.columns))
	for i := range p.header {
		if !slices.Contains(used, i) {
			all = append(all, i)
		}
	}
	return all
}

// findColumn returns the index of the column that the user has named by its number or heading, or -1.
func findColumn(header []string, choice string) int {
	if n, err := strconv.Atoi(choice); err == nil && n >= 1 && n <= len(header) {
		return n - 1
	}
	return slices.IndexFunc(header, func(h string) bool { return sameText(h, choice) })
}

func sameText(a, b string) bool {
	return slices.EqualFunc(strings.Fields(a), strings.Fields(b), text.Same)
}

// findHeader returns the part that begins at the first row with all required headings. If there is none, the error is
// about the row that comes closest.
func (r *reader) findHeader(s sheet.Sheet) (part, error) {
	type reading struct {
		part
		wrong error
	}
	pastTitles := false
	found, fit, err := FindHeader(s.Rows, r.layout.HeaderRow, func(i int) (reading, Fit) {
		if pastTitles {
			return reading{}, -1
		}
		// Any row may have the shape of an export's header, so only titles can precede that.
		pastTitles = (r.Export != nil && len(s.Rows[i].Cells) > 2) ||
			(r.Positional > 0 && r.isEntry(s.Rows[i]) && i == 0 && len(r.layout.Columns) == 0)
		p, wrong := r.matchRow(s.Rows, i)
		return reading{p, wrong}, r.fitOf(p, wrong == nil)
	})
	best, err := found.part, cmp.Or(err, found.wrong)
	switch {
	case r.layout.HeaderRow != 0 || fit == Certain:
	case err == nil && r.countKnown(best.header) == 0 && r.hasAmount(best, s.Rows[len(best.above)]):
		best.header, best.rows = nil, s.Rows[len(best.above):]
	case err != nil && r.Positional > 0 && len(r.layout.Columns) == 0 &&
		(r.isEntry(s.Rows[0]) || r.countKnown(best.header) == 0 || len(best.header) == 1):
		best, err = part{rows: s.Rows, columns: map[string]int{}}, nil
		for i, f := range r.Fields[:r.Positional] {
			best.columns[f.Name] = i
		}
	}
	return best, err
}

// fitOf rates a header. Numbers of columns fit any row, so the best is then the one with the most known headings.
func (r *reader) fitOf(p part, complete bool) Fit {
	switch fit := Fit(r.countKnown(p.header)*sheet.MaxColumns + min(len(p.header), 2)); {
	case !complete:
		return fit
	case r.isNumbered():
		return fit + sheet.MaxColumns*sheet.MaxColumns
	}
	return Certain
}

// matchRow takes row i for the header. The user's choices come first, then exact headings.
func (r *reader) matchRow(rows []sheet.Row, i int) (p part, err error) {
	p = part{above: rows[:i], rows: rows[i+1:], candidates: map[string][]int{}}
	for _, c := range rows[i].Cells {
		p.header = append(p.header, text.Line(c.Text))
	}
	if p.columns, err = ChosenColumns(p.header, r.names(), r.layout.Columns); err != nil {
		return p, err
	}
	open := filter(r.Fields, func(f Field) bool {
		_, chosen := r.layout.Columns[f.Name]
		return !chosen
	})
	r.matchHeadings(p, open, r.Positional > 0 && r.isEntry(rows[i]))
	isExport := r.matchExport(p)
	for _, f := range r.Fields {
		_, has := p.columns[f.Name]
		_, excused := p.columns[f.Unless]
		_, chosen := r.layout.Columns[f.Name]
		if f.Required && !has && !excused && (!isExport || chosen) {
			return p, reason.New("table/no-column", f.Name, p.labels(p.spare()))
		}
	}
	return p, nil
}

// matchExport reports whether the header is that of an export, and adds the columns that only its format reveals.
func (r *reader) matchExport(p part) bool {
	if r.Export == nil {
		return false
	}
	fixed, ok := r.Export(p.header)
	for field, column := range fixed {
		if _, chosen := r.layout.Columns[field]; !chosen && p.candidates[field] == nil {
			p.columns[field] = column
		}
	}
	return ok
}

// matchHeadings gives each field its candidates, and the first of them as its column. Unless onlyExact is set, it may
// be enough that a heading begins with a known word.
func (r *reader) matchHeadings(p part, fields []Field, onlyExact bool) {
	for _, i := range p.spare() {
		at := slices.IndexFunc(fields, func(f Field) bool { return f.isExact(p.header[i]) })
		if at < 0 && !onlyExact {
			at = slices.IndexFunc(fields, func(f Field) bool {
				return (f.Required || r.Leftmost) && hasWord(f.Headings, firstWord(p.header[i]))
			})
		}
		if at < 0 {
			continue
		}
		name := fields[at].Name
		if p.candidates[name] = append(p.candidates[name], i); len(p.candidates[name]) == 1 {
			p.columns[name] = i
		}
	}
}

// isExact reports whether a heading is one of the field's, apart from a currency or a remark in brackets.
func (f Field) isExact(heading string) bool {
	heading, _, _ = strings.Cut(heading, "(")
	if len(heading) > maxCellLen || strings.ContainsFunc(heading, unicode.IsDigit) {
		return false
	}
	folded, _ := SplitHeading(heading)
	return hasWord(f.Headings, folded)
}

func (r *reader) countKnown(header []string) int {
	return len(filter(r.Fields, func(f Field) bool { return slices.ContainsFunc(header, f.isExact) }))
}

func (r *reader) isNumbered() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(r.layout.Columns)), isDigits)
}

// hasAmount reports whether a row has a number in a column of amounts.
func (r *reader) hasAmount(p part, row sheet.Row) bool {
	return slices.ContainsFunc(r.Fields, func(f Field) bool {
		return f.Kind == Amount && isNumber(p.cell(row, f.Name).Text)
	})
}

func (r *reader) positionalAmount(row sheet.Row) string {
	return row.Cell(slices.IndexFunc(r.Fields, func(f Field) bool { return f.Kind == Amount })).Text
}

func (r *reader) hasPositionalAmount(row sheet.Row) bool {
	cell := strings.TrimSpace(r.positionalAmount(row))
	return isNumber(cell) || (cell != "" && isDigits(cell[:1])) // a co-op's own unit may follow
}

// isEntry reports whether a row can begin a table without a header.
func (r *reader) isEntry(row sheet.Row) bool {
	return r.hasPositionalAmount(row) || (len(row.Cells) == r.Positional && r.positionalAmount(row) == "")
}
