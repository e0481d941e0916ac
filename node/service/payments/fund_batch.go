package payments

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
	"coop/node/view"
)

// BatchFile is a table with the lines of a bill or the legs of a journal entry. The same file with the same note is
// accepted only once, on any computer.
type BatchFile struct {
	Table []byte `json:"table,omitempty"` // CSV, xlsx or ods; a header row is optional
	Again bool   `json:"again,omitempty"` // whether to accept a file that was used before

	Layout sheet.Layout `json:"layout,omitzero"` // its fields are from, to, amount, unit and note
}

// source returns the value with which the rules recognize the file, or zero.
func (f BatchFile) source(note string) record.ID {
	if f.Table == nil || f.Again {
		return record.ID{}
	}
	return sha256.Sum256(record.Marshal([]any{note, f.Table}))
}

// batchColumn is the meaning of a column of a [BatchFile].
type batchColumn string

const (
	ColumnPayer  batchColumn = "from"
	columnPayee  batchColumn = "to"
	columnAmount batchColumn = "amount"
	columnUnit   batchColumn = "unit"
	columnNote   batchColumn = "note"
)

// batchHeadings lists the headings of each column in the supported languages.
var batchHeadings = map[batchColumn]string{
	ColumnPayer:  "from payer name member who von zahler mitglied de pagador nombre miembro",
	columnPayee:  "to payee recipient an empfanger a para destinatario",
	columnAmount: "amount sum betrag summe importe monto",
	columnUnit:   "unit currency einheit wahrung unidad moneda",
	columnNote:   "note purpose notiz verwendungszweck nota concepto",
}

// The columns of bills and journal entries, in the order of a file without a header. All but the last are required.
var (
	BillColumns    = []batchColumn{ColumnPayer, columnAmount, columnNote}
	journalColumns = []batchColumn{ColumnPayer, columnPayee, columnAmount, columnUnit}
)

// BatchRow is a row of a file, or a line that the user typed.
type BatchRow struct {
	number  int // in the file, from 1; 0 for a typed line
	cells   map[batchColumn]sheet.Cell
	isTotal bool // whether it begins with a label such as "Total"
}

func typedRow(texts map[batchColumn]string) BatchRow {
	r := BatchRow{cells: map[batchColumn]sheet.Cell{}}
	for c, typed := range texts {
		r.cells[c] = sheet.Text(typed)
	}
	return r
}

// Text returns the cell of a column without surrounding space, or "" if the row has none.
func (r BatchRow) Text(c batchColumn) string { return strings.TrimSpace(r.cells[c].Text) }

// unit returns the unit that a row states in its own column, in the format of its amount or beside it, or "".
func (r BatchRow) unit(s *coop.State) string {
	if word := cmp.Or(r.Text(columnUnit), r.cells[columnAmount].Unit); word != "" {
		return cmp.Or(view.UnitCalled(s, word), word)
	}
	return command.NamedUnit(s, r.Text(columnAmount))
}

// Amount parses a row's amount, which is in the unit fallback unless the row states one.
func (r BatchRow) Amount(s *coop.State, fallback string) (u member.Unit, n int64, err error) {
	u, n, err = ReadFineAmount(s, r.Text(columnAmount), cmp.Or(r.unit(s), fallback))
	if r.number > 0 {
		err = tabular.Explain(err)
	}
	return u, n, err
}

// read reads the file, if there is one.
func (f BatchFile) read(order []batchColumn) (t tabular.Table, err error) {
	if f.Table == nil {
		return t, nil
	}
	tooManyRows := reason.New("batch/rows", fund.MaxBillLines, fund.MaxLegs)
	spec := tabular.Spec{Positional: len(order), Limits: sheet.Options{TooManyRows: tooManyRows}}
	for i, c := range order {
		field := tabular.Field{Name: string(c), Headings: batchHeadings[c], Required: i < len(order)-1}
		if c == columnAmount {
			field.Kind = tabular.Amount
		}
		spec.Fields = append(spec.Fields, field)
	}
	if !slices.Contains(order, columnUnit) {
		spec.Fields = append(spec.Fields,
			tabular.Field{Name: string(columnUnit), Headings: batchHeadings[columnUnit]})
	}
	switch t, err = tabular.Read(f.Table, f.Layout, spec); {
	case reason.Is(err, "table/which-sheet"), reason.Is(err, "table/which-sheets"):
		err = reason.New("batch/sheets", err)
	case reason.Is(err, "table/which-column"):
		err = reason.New("batch/column-twice", reason.Of(err).Args[0].String(), err)
	case reason.Is(err, "table/no-column"):
		err = reason.New("batch/no-column", reason.Of(err).Args[0].String(), err)
	case len(t.Rows) > fund.MaxBillLines:
		return tabular.Table{}, tooManyRows
	}
	return t, err
}

// Rows returns the rows of the file, if there is one.
func (f BatchFile) Rows(order ...batchColumn) (all []BatchRow, err error) {
	t, err := f.read(order)
	for _, row := range t.Rows {
		r := BatchRow{number: row.Number, cells: map[batchColumn]sheet.Cell{}, isTotal: row.IsTotal()}
		for c := range batchHeadings {
			r.cells[c] = row.Value(string(c))
		}
		all = append(all, r)
	}
	return all, err
}

// WithoutTotal drops a last row with a label such as "Total", unless it has a payer.
func WithoutTotal(s *coop.State, rows []BatchRow) []BatchRow {
	if last := len(rows) - 1; last > 0 && rows[last].isTotal {
		if _, err := view.FindAccount(s, rows[last].Text(ColumnPayer)); reason.Is(err, "member/none") ||
			rows[last].Text(ColumnPayer) == "" {
			return rows[:last]
		}
	}
	return rows
}

// EachRow calls read for every row, and returns the errors together, each with its row's number.
func EachRow(rows []BatchRow, read func(BatchRow) error) error {
	var wrong []error
	for _, r := range rows {
		if err := read(r); err != nil && r.number > 0 {
			wrong = append(wrong, reason.New("import/row", r.number, err))
		} else if err != nil {
			wrong = append(wrong, err)
		}
	}
	return sheet.JoinErrors(wrong)
}
