package statement

import (
	"strings"

	"coop/node/internal/tabular"
)

// Roles returns the roles that a column can have. A table needs "day", and either "amount" or "in" and "out".
func Roles() []string {
	return []string{"day", "amount", "in", "out", "sign", "fee", "balance", "currency", "iban", "name", "text",
		"account", "status", "category"}
}

// columns maps a role to column indexes. Only "text" and "name" can have more than one.
type columns map[string][]int

func (c columns) has(role string) bool { return len(c[role]) > 0 }

func (c columns) complete() bool {
	return c.has("day") && (c.has("amount") || c.has("in") && c.has("out"))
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

// matchColumns assigns roles to the cells of a possible header row. The layout's choices come first.
func matchColumns(header []string, layout Layout) (columns, error) {
	chosen, err := tabular.ChosenColumns(header, Roles(), layout.Columns)
	if err != nil {
		return nil, err
	}
	c := columns{}
	folded := make([]string, len(header))
	for i, h := range header {
		folded[i], _ = tabular.SplitHeading(h)
	}
	for role, i := range chosen {
		c[role], folded[i] = []int{i}, ""
	}
	for _, role := range Roles() {
		if layout.chose(role) || role == "amount" && c.has("in") && c.has("out") {
			continue
		}
		for name := range strings.FieldsSeq(headings[role]) {
			for i, h := range folded {
				if h == name && (role == "text" || !c.has(role)) {
					c[role], folded[i] = append(c[role], i), ""
				}
			}
		}
	}
	return c, nil
}
