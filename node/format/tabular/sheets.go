package tabular

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/format/sheet"
)

// AllSheets is the answer that selects every sheet that fits.
const AllSheets = "all"

// FindSheets returns the sheet that the user has named, or else those that fit, or else the first.
func FindSheets(all []sheet.Sheet, chosen string, fits func(sheet.Sheet) bool) ([]sheet.Sheet, error) {
	if chosen != "" && all[0].Name != "" {
		i := slices.Index(Names(all), chosen)
		if i < 0 && chosen != AllSheets {
			i = slices.IndexFunc(all, func(s sheet.Sheet) bool { return sameText(s.Name, chosen) })
		}
		switch {
		case i >= 0:
			return all[i : i+1], nil
		case chosen != AllSheets:
			return nil, reason.New("table/no-such-sheet", chosen, Names(all))
		}
	}
	if fitting := filter(all, fits); len(fitting) > 0 {
		return fitting, nil
	}
	return all[:1], nil
}

// Names returns the names of sheets.
func Names(sheets []sheet.Sheet) (names []string) {
	for _, s := range sheets {
		names = append(names, s.Name)
	}
	return names
}

func (r *reader) fits(s sheet.Sheet, _ rune) bool {
	p, err := r.findHeader(s)
	return err == nil && (p.header != nil || slices.ContainsFunc(p.rows, r.hasPositionalAmount))
}

// pickParts returns the sheets to read, with their headers.
func (r *reader) pickParts(all, picked []sheet.Sheet) (parts []part, err error) {
	if len(all) > 1 && r.layout.Sheet == "" && !r.fits(picked[0], 0) {
		return nil, reason.New("table/which-sheet", Names(all))
	}
	for _, s := range picked {
		p, err := r.findHeader(s)
		if err != nil {
			return nil, err
		}
		parts = append(parts, p)
	}
	names := Names(picked)
	others := filter(Names(all), func(name string) bool { return !slices.Contains(names, name) })
	if len(others) > 0 && (r.layout.Sheet == "" || r.layout.Sheet == AllSheets) {
		r.warnings = append(r.warnings, reason.New("table/unread-sheets", others))
	}
	switch {
	case len(parts) == 1:
		return parts, nil
	case r.Export != nil:
		return nil, reason.New("table/which-sheet", names)
	case r.layout.Sheet == AllSheets:
		return parts, nil
	case r.Joins && !r.overlap(parts):
		return parts, r.guess(reason.New("table/which-sheets", names), strings.Join(names, " + "))
	}
	return nil, reason.New("table/which-sheets", names)
}

// overlap reports whether two sheets give the same field an amount for the same value of the first field.
func (r *reader) overlap(parts []part) bool {
	seenIn := map[[2]string]int{}
	for i, p := range parts {
		for _, row := range p.rows {
			for _, f := range r.Fields {
				if f.Kind != Amount || p.cell(row, f.Name).Text == "" || (Row{Row: row}).IsTotal() {
					continue
				}
				key := [2]string{f.Name, text.Fold(p.cell(row, r.Fields[0].Name).Text)}
				if first, seen := seenIn[key]; seen && first != i {
					return true
				}
				seenIn[key] = i
			}
		}
	}
	return false
}

func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(v T) bool { return !keep(v) })
}
