package tabular

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// chooseColumns decides between the columns that fit the same field, and doubts the amounts that are left over.
func (r *reader) chooseColumns(p part) error {
	var considered []int
	for _, f := range r.Fields {
		considered = append(considered, p.candidates[f.Name]...)
		if len(p.candidates[f.Name]) < 2 {
			continue
		}
		rivals := p.rivals(f)
		p.columns[f.Name] = rivals[0]
		if len(rivals) == 1 {
			continue
		}
		question := reason.New("table/which-column", f.Name, p.labels(rivals))
		likeliest, ok := r.likeliest(p, f, rivals)
		if !ok {
			return question
		}
		p.columns[f.Name] = likeliest
		if err := r.guess(question, p.label(likeliest)); err != nil {
			return err
		}
	}
	r.warnOfUnreadText(p)
	return r.doubtUnused(p, filter(p.spare(), func(i int) bool { return !slices.Contains(considered, i) }))
}

// rivals returns a field's candidates without those that repeat the first, or that only resemble its headings and
// hold something else, as "Member no." and "Balance date" do. If the first has one of its headings, a rival must also
// contradict it, which an empty column does not.
func (p part) rivals(f Field) []int {
	all := filter(p.candidates[f.Name], func(i int) bool {
		return f.isExact(p.header[i]) || slices.ContainsFunc(p.values(i), func(value string) bool {
			return isNumber(value) == (f.Kind == Amount)
		})
	})
	if len(all) == 0 {
		return p.candidates[f.Name][:1]
	}
	isRival := p.differ
	if f.isExact(p.header[all[0]]) {
		isRival = p.contradicts
	}
	return filter(all, func(i int) bool { return i == all[0] || isRival(i, all[0]) })
}

// likeliest returns the rival to guess. ok is false if any guess would be arbitrary.
func (r *reader) likeliest(p part, f Field, rivals []int) (column int, ok bool) {
	likely := filter(rivals, func(i int) bool { return r.Year != "" && strings.Contains(p.header[i], r.Year) })
	if len(likely) == 0 {
		likely = filter(rivals, func(i int) bool { return f.isExact(p.header[i]) })
	}
	switch {
	case r.Leftmost && f.Kind != Amount:
		return rivals[0], true
	case len(likely) != 1:
		return 0, false
	}
	return likely[0], !r.Leftmost || likely[0] == rivals[0]
}

// doubtUnused doubts the first field of amounts if spare columns hold money too.
func (r *reader) doubtUnused(p part, spare []int) error {
	at := slices.IndexFunc(r.Fields, func(f Field) bool { return f.Kind == Amount })
	if at < 0 || r.Export != nil {
		return nil
	}
	field := r.Fields[at]
	used, has := p.columns[field.Name]
	unused := filter(spare, func(i int) bool { return p.holdsMoney(i, field) && (!has || p.differ(i, used)) })
	if _, chosen := r.layout.Columns[field.Name]; chosen || len(unused) == 0 {
		return nil
	}
	if !has {
		r.warnings = append(r.warnings, reason.New("table/unread-amounts", field.Name, p.labels(unused)))
		return nil
	}
	question := reason.New("table/which-amount", field.Name, p.labels(append([]int{used}, unused...)))
	return r.guess(question, p.label(used))
}

// warnOfUnreadText names the spare columns with words if a [Field.Expected] has no column.
func (r *reader) warnOfUnreadText(p part) {
	for _, f := range r.Fields {
		_, has := p.columns[f.Name]
		if _, chosen := r.layout.Columns[f.Name]; has || chosen || !f.Expected {
			continue
		}
		unused := filter(p.spare(), func(i int) bool { return len(filter(p.values(i), isNumber)) < len(p.values(i)) })
		if len(unused) > 0 {
			r.warnings = append(r.warnings, reason.New("table/unread-text", f.Name, p.labels(unused)))
		}
	}
}

// holdsMoney reports whether a column has only numbers, which are not just codes such as those of members or rooms.
func (p part) holdsMoney(column int, f Field) bool {
	values := filter(p.values(column), func(v string) bool { return v != "-" })
	_, currency := SplitHeading(p.header[column])
	saysMoney := currency != "" || isDigits(p.header[column]) ||
		slices.ContainsFunc(strings.Fields(p.header[column]), f.isExact)
	return len(values) > 0 && len(filter(values, isNumber)) == len(values) &&
		(saysMoney || slices.ContainsFunc(values, func(v string) bool { return strings.Trim(v, "0123456789+ ") != "" }))
}

// values returns the cells of a column that are not blank.
func (p part) values(column int) (all []string) {
	for _, row := range p.rows {
		if value := strings.TrimSpace(row.Cell(column).Text); value != "" {
			all = append(all, value)
		}
	}
	return all
}

func (p part) differ(a, b int) bool {
	return slices.ContainsFunc(p.rows, func(row sheet.Row) bool { return row.Cell(a) != row.Cell(b) })
}

// contradicts reports whether column a differs from b in a row in which it is neither blank nor zero.
func (p part) contradicts(a, b int) bool {
	return slices.ContainsFunc(p.rows, func(row sheet.Row) bool {
		return row.Cell(a) != row.Cell(b) && strings.Trim(row.Cell(a).Text, " -0.,") != ""
	})
}
