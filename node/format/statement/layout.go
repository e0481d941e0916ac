package statement

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/tabular"
)

// Layout says how to read a table whose meaning is not evident. Every field is optional.
type Layout struct {
	// Columns maps a role from [Roles] to a column's heading, to its number counted from 1, or to "none".
	Columns map[string]string `json:"columns,omitempty"`
	// Dates is "dmy", "mdy" or "ymd", for dates such as 01/02/26.
	Dates string `json:"dates,omitempty"`
	// Decimal is "point" or "comma", for amounts such as 1.250.
	Decimal string `json:"decimal,omitempty"`
	// Signs is "keep" if positive amounts are money received, or "flip" if they are money spent. With "ignore",
	// only an amount's column, type or mark gives its direction.
	Signs string `json:"signs,omitempty"`
	// Sheet is the name of the sheet to read, or "all".
	Sheet string `json:"sheet,omitempty"`
	// Words says what a word in a row means: "in" or "out" for a direction, and otherwise "booked" or "skip".
	Words map[string]string `json:"words,omitempty"`
	// HeaderRow is the number of the row with the headings. It applies to one file only.
	HeaderRow int `json:"header_row,omitempty"`
	// Encoding is that of a file in any format that is not UTF-8, such as "Windows-1252".
	Encoding string `json:"encoding,omitempty"`
	// EarlierEncoding is the one that was chosen for the account's earlier files. A file's own header overrides it.
	EarlierEncoding string `json:"-"`
}

// Equal reports whether l and o make the same choices.
func (l Layout) Equal(o Layout) bool {
	return maps.Equal(l.Columns, o.Columns) && maps.Equal(l.foldedWords(), o.foldedWords()) &&
		l.Dates == o.Dates && l.Decimal == o.Decimal && l.Signs == o.Signs && l.Sheet == o.Sheet
}

// Over returns l with the choices of an earlier layout that it does not replace.
func (l Layout) Over(earlier Layout) Layout {
	both := Layout{
		Columns: map[string]string{}, Dates: cmp.Or(l.Dates, earlier.Dates), Signs: cmp.Or(l.Signs, earlier.Signs),
		Words: map[string]string{}, Decimal: cmp.Or(l.Decimal, earlier.Decimal), Sheet: cmp.Or(l.Sheet, earlier.Sheet),
		Encoding: l.Encoding, EarlierEncoding: l.EarlierEncoding, HeaderRow: l.HeaderRow,
	}
	maps.Copy(both.Columns, earlier.Columns)
	if l.chose("in") && l.chose("out") {
		delete(both.Columns, "amount")
	}
	maps.Copy(both.Columns, l.Columns)
	maps.Copy(both.Words, earlier.foldedWords())
	maps.Copy(both.Words, l.foldedWords())
	return both
}

func foldWord(word string) string { return strings.ToLower(joinText(word)) }

func (l Layout) foldedWords() map[string]string {
	folded := map[string]string{}
	for word, meaning := range l.Words {
		folded[foldWord(word)] = meaning
	}
	return folded
}

func (l Layout) chose(role string) bool {
	_, chosen := l.Columns[role]
	return chosen
}

// check rejects a layout with an unknown role or option.
func (l Layout) check() error {
	for role := range l.Columns {
		if !slices.Contains(Roles(), role) {
			return reason.New("statement/role", role, Roles())
		}
	}
	for _, meaning := range l.Words {
		if err := tabular.CheckOption(meaning, "in", "out", "booked", "skip"); err != nil {
			return err
		}
	}
	return cmp.Or(tabular.CheckFormats(l.Dates, l.Decimal), tabular.CheckOption(l.Signs, "keep", "flip", "ignore"))
}

// numbered reports whether the layout names the column of the day by its number.
func (l Layout) numbered() bool {
	_, err := strconv.Atoi(l.Columns["day"])
	return err == nil
}

// Shape returns a text that is equal for the headers of files that need the same layout. A table without a header
// is known only by the place of its date.
func Shape(header []string) string {
	if i := slices.IndexFunc(header, tabular.IsDay); i >= 0 {
		return strconv.Itoa(i)
	}
	return strings.Join(header, "\n")
}
