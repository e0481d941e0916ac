package statement

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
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

// foldHeading keeps only the letters of a heading, in lower case and without accents.
func foldHeading(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFD.String(text))
}

// splitHeading separates a currency from a heading such as "Amount (EUR)" or "Importe en €".
func splitHeading(text string) (heading, currency string) {
	words := strings.Fields(strings.NewReplacer("(", " ", ")", " ", "[", " ", "]", " ", "_", " ").Replace(text))
	if n := len(words); n > 1 {
		if currency = currencyOf(words[n-1]); currency != "" {
			if words = words[:n-1]; n > 2 && (words[n-2] == "in" || words[n-2] == "en") {
				words = words[:n-2]
			}
		}
	}
	return foldHeading(strings.Join(words, "")), currency
}

// matchColumns assigns roles to the cells of a possible header row. The layout's choices come first.
// missing is a chosen column that the row does not have.
func matchColumns(header []string, layout Layout) (c columns, missing string) {
	c = columns{}
	folded := make([]string, len(header))
	for i, h := range header {
		folded[i], _ = splitHeading(h)
	}
	for _, role := range Roles() {
		choice, chosen := layout.Columns[role]
		if !chosen || choice == "none" {
			continue
		}
		i := slices.IndexFunc(header, func(h string) bool { return strings.EqualFold(joinText(h), joinText(choice)) })
		if n, err := strconv.Atoi(choice); err == nil && n >= 1 && n <= len(header) {
			i = n - 1
		}
		if i < 0 {
			return c, choice
		}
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
	return c, ""
}
