package api

import (
	"encoding/json"
	"strings"

	"coop/node/format/charset"
)

// TableQuestion is a doubt about a table, with the answers that settle it.
type TableQuestion struct {
	Localized
	Option  string // the flag that takes the answer: sheet, map, assign, decimals, dates or encoding
	Field   string // for map and assign, what precedes the equals sign
	Choices []TableChoice
}

// TableChoice is an answer to a [TableQuestion].
type TableChoice struct {
	Value  string
	Label  string // empty for all sheets
	Sample string // for an encoding, some words of the file as it reads them
}

// TableQuestionIn returns the first question about a table in a message or its arguments, or nil.
func TableQuestionIn(s Localized) *TableQuestion {
	q := &TableQuestion{Localized: s}
	word := func(i int) string { return argument[string](s, i) }
	switch s.Code {
	case "table/which-sheet":
		q.offer("sheet", "", argument[[]string](s, 0)...)
	case "table/which-sheets":
		q.offer("sheet", "", argument[[]string](s, 0)...)
		q.Choices = append(q.Choices, TableChoice{Value: "all"})
	case "table/which-column", "table/which-amount", "table/no-column":
		q.offer("map", word(0), argument[[]string](s, 1)...)
		for i, c := range q.Choices {
			// A label is a heading, with or without the column's number before it.
			if number, _, _ := strings.Cut(c.Label, ":"); strings.Trim(number, "0123456789") == "" {
				q.Choices[i].Value = number
			}
		}
	case "opening/which-name":
		q.offer("assign", word(0), argument[[]string](s, 1)...)
	case "table/which-decimals", "statement/decimal", "table/bad-decimals":
		q.Option = "decimals"
		q.Choices = []TableChoice{{Value: "point", Label: "1,234.50"}, {Value: "comma", Label: "1.234,50"}}
	case "statement/date-order", "statement/year-order":
		q.Option = "dates"
		q.Choices = []TableChoice{
			{Value: "dmy", Label: "31/12/2027"}, {Value: "mdy", Label: "12/31/2027"},
			{Value: "ymd", Label: "2027/12/31"},
		}
	case charset.Question:
		q.offer("encoding", "", argument[[]string](s, 3)...)
		samples := argument[[]string](s, 4)
		for i := range min(len(samples), len(q.Choices)) {
			q.Choices[i].Sample = samples[i]
		}
	}
	if len(q.Choices) > 0 {
		return q
	}
	for i := range s.Args {
		for _, inner := range append(argument[[]Localized](s, i), argument[Localized](s, i)) {
			if q := TableQuestionIn(inner); q != nil {
				return q
			}
		}
	}
	return nil
}

func (q *TableQuestion) offer(option, field string, values ...string) {
	q.Option, q.Field = option, field
	for _, value := range values {
		q.Choices = append(q.Choices, TableChoice{Value: value, Label: value})
	}
}

// argument returns an argument of a message, which may have been decoded from JSON, or zero if it has another type.
func argument[T any](s Localized, i int) (zero T) {
	var value T
	if i >= len(s.Args) {
		return zero
	}
	if b, err := json.Marshal(s.Args[i]); err != nil || json.Unmarshal(b, &value) != nil {
		return zero
	}
	return value
}
