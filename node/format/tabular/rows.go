package tabular

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// readRows returns the rows of a part with their values. It skips repeated headers.
func (r *reader) readRows(p part) (rows []Row, err error) {
	marks, hidden := r.findMarks(p), 0
	for _, source := range p.rows {
		if slices.EqualFunc(source.Texts(), p.header, sameText) {
			continue
		}
		if err := r.checkWidth(p, source); err != nil {
			return nil, reason.New("import/row", source.Number, err)
		}
		rows = append(rows, Row{source, map[string]sheet.Cell{}})
		if source.Hidden {
			hidden++
		}
	}
	for _, f := range r.Fields {
		if err := r.readField(p, f, rows, marks); err != nil {
			return nil, err
		}
	}
	if hidden > 0 {
		r.warnings = append(r.warnings, reason.New("table/hidden-rows", hidden))
	}
	i := slices.IndexFunc(p.above, func(row sheet.Row) bool { return r.hasAmount(p, row) })
	if i >= 0 && r.Export == nil {
		r.warnings = append(r.warnings, reason.New("import/row", p.above[i].Number, reason.New("movein/title-row")))
	}
	return rows, nil
}

// readField sets the value of a field in all rows.
func (r *reader) readField(p part, f Field, rows []Row, marks amount.Marks) (err error) {
	column, has := p.columns[f.Name]
	if !has {
		return nil
	}
	order, unit := r.layout.Dates, ""
	if f.Kind == Day && order == "" {
		if order, err = DateOrder(filter(p.values(column), IsDay), marks); err != nil {
			return err
		}
	}
	if p.header != nil {
		unit = headingUnit(p.header[column])
	}
	for _, row := range rows {
		c := p.cell(row.Row, f.Name)
		switch f.Kind {
		case Amount:
			c.Text, c.Unit = plainAmount(c, marks), cmp.Or(strings.Trim(c.Unit, "()+- "), unit)
		case Day:
			if day, ok := ParseDay(c.Text, order); ok {
				c.Text = day.Format(time.DateOnly)
			}
		}
		row.values[f.Name] = c
	}
	return nil
}

// checkWidth fails for a row in which a separator may have split an amount.
func (r *reader) checkWidth(p part, row sheet.Row) error {
	n := len(row.Cells)
	switch {
	case r.Export != nil:
	case p.header == nil && len(r.layout.Columns) == 0:
		isSplit := r.separator == ',' && n == r.Positional && isDigits(strings.TrimSpace(r.positionalAmount(row))) &&
			isDigits(strings.TrimSpace(row.Cell(n-1).Text))
		if n > r.Positional || isSplit {
			return reason.New("batch/extra-cells")
		}
	case p.header == nil || n <= len(p.header) || r.separator == 0:
	case r.Positional > 0:
		return reason.New("batch/extra-cells")
	default:
		return reason.New("row/long", n, len(p.header), string(r.separator))
	}
	return nil
}

// findMarks returns the decimal separator that the user has chosen, or else the one on which the amounts agree.
func (r *reader) findMarks(p part) (marks amount.Marks) {
	if r.layout.Decimals != "" {
		return Marks(r.layout.Decimals)
	}
	for _, f := range filter(r.Fields, func(f Field) bool { return f.Kind == Amount }) {
		for _, row := range p.rows {
			c := p.cell(row, f.Name)
			_, number, _ := splitNumber(c.Text)
			switch _, shows, _ := amount.Read(number, amount.Unknown); {
			case c.Kind != sheet.KindText || shows == amount.Unknown:
			case marks != amount.Unknown && shows != marks:
				return amount.Unknown
			default:
				marks = shows
			}
		}
	}
	return marks
}
