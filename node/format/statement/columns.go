package statement

import "coop/node/format/tabular"

// Roles returns the roles that a column can have. A table needs "day", and either "amount" or "in" and "out".
func Roles() []string {
	return []string{"day", "amount", "in", "out", "sign", "fee", "balance", "currency", "iban", "name", "text",
		"account", "status", "category"}
}

// columns maps a role to column indexes. Only "text" and "name" can have more than one.
type columns map[string][]int

func (c columns) has(role string) bool { return len(c[role]) > 0 }

func (c columns) complete() bool {
	return c.has("day") && (c.has("amount") || (c.has("in") && c.has("out")))
}

// cell returns a row's text for a role, or "".
func (c columns) cell(row []string, role string) string { return joinCells(row, c[role]) }

func joinCells(row []string, indexes []int) string {
	var texts []string
	for _, i := range indexes {
		if i < len(row) {
			texts = append(texts, row[i])
		}
	}
	return joinText(texts...)
}

// tableSpec describes the roles to package tabular.
func tableSpec() (s tabular.Spec) {
	for _, role := range Roles() {
		f := tabular.Field{Name: role, Headings: headings[role], Several: role == "text"}
		if role == "amount" {
			f.Parts = []string{"in", "out"}
		}
		s.Fields = append(s.Fields, f)
	}
	return s
}
